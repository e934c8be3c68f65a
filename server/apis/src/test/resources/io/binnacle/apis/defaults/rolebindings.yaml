source: pkg/apis/rbac/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: x, namespace: default}, roleRef: {kind: Role, name: r}}
created:
- {sent: {}, comes: {/roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}}, source: SetDefaults_RoleBinding}
- {sent: {/roleRef/apiGroup: a.b}, comes: {/roleRef/apiGroup: a.b}, source: SetDefaults_RoleBinding}
- {sent: {/subjects: [{kind: User, name: u}]}, comes: {/subjects/0: {kind: User, name: u, apiGroup: rbac.authorization.k8s.io}}, source: SetDefaults_Subject}
- {sent: {/subjects: [{kind: Group, name: g}]}, comes: {/subjects/0/apiGroup: rbac.authorization.k8s.io}, source: SetDefaults_Subject}
- {sent: {/subjects: [{kind: ServiceAccount, name: s, namespace: default}]}, comes: {/subjects/0: {kind: ServiceAccount, name: s, namespace: default}}, source: SetDefaults_Subject}
- {sent: {/subjects: [{kind: User, name: u, apiGroup: a.b}]}, comes: {/subjects/0/apiGroup: a.b}, source: SetDefaults_Subject}
- {sent: {/subjects: [{kind: Other, name: u}]}, comes: {/subjects/0: {kind: Other, name: u}}, source: SetDefaults_Subject}
