# Source of the rules: ValidateRole in pkg/apis/rbac/validation of Kubernetes 1.36.
base:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: x, namespace: default}
  rules: [{verbs: [get], apiGroups: [""], resources: [pods]}]
create:
- change: {/rules/0: {verbs: [get], nonResourceURLs: [/x]}}
  errors: ["rules[0].nonResourceURLs: Invalid value: [\"/x\"]: namespaced rules cannot apply to non-resource URLs"]
- kubernetes: "1.37"
  change: {/rules: [{}]}
  errors:
  - "rules[0].apiGroups: Required value: resource rules must supply at least one api group"
  - "rules[0].resources: Required value: resource rules must supply at least one resource"
  - "rules[0].verbs: Required value"
update:
- kubernetes: "1.34"
  change: {/rules: [{apiGroups: [""], resources: [pods]}]}
  errors:
  - "rules[0].verbs: Required value: verbs must contain at least one value"
  - "rules[0].verbs: Required value: verbs must contain at least one value"
