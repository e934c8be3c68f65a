source: pkg/apis/rbac/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: x}, roleRef: {kind: ClusterRole, name: r}}
created:
- {sent: {}, comes: {/roleRef/apiGroup: rbac.authorization.k8s.io, /subjects: null}, source: SetDefaults_ClusterRoleBinding}
- {sent: {/subjects: [{kind: User, name: u}, {kind: Group, name: g}]}, comes: {/subjects/0/apiGroup: rbac.authorization.k8s.io, /subjects/1/apiGroup: rbac.authorization.k8s.io}, source: SetDefaults_Subject}
- {sent: {/subjects: [{kind: ServiceAccount, name: s, namespace: default}]}, comes: {/subjects/0/apiGroup: null}, source: SetDefaults_Subject}
