source: the Go type of Kubernetes 1.36
base: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: x, namespace: default}}
created:
- {sent: {}, comes: {/rules: null}, source: rbac/v1 Role}
- {sent: {/rules: []}, comes: {/rules: []}, source: rbac/v1 Role}
- {sent: {/rules: [{verbs: [get]}]}, comes: {/rules: [{verbs: [get]}]}, source: rbac/v1 PolicyRule}
- {sent: {/rules: [{apiGroups: [""], resources: [pods]}]}, comes: {/rules/0/verbs: null}, source: rbac/v1 PolicyRule}
