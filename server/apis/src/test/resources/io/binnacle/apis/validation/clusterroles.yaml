# Source of the rules: ValidateClusterRole in pkg/apis/rbac/validation of Kubernetes 1.36.
base:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: x}
  rules: [{verbs: [get], apiGroups: [""], resources: [pods]}]
create:
- change: {/rules/0: {verbs: [get], nonResourceURLs: [x]}}
- change: {/rules/0/verbs: []}
  errors: ["rules[0].verbs: Required value: verbs must contain at least one value"]
- change: {/rules/0/nonResourceURLs: [/x]}
  errors: ["rules[0].nonResourceURLs: Invalid value: [\"/x\"]: rules cannot apply to both regular resources and non-resource URLs"]
- change: {/rules/0: {verbs: [get]}}
  errors: ["rules[0].apiGroups: Required value: resource rules must supply at least one api group", "rules[0].resources: Required value: resource rules must supply at least one resource"]
- change: {/aggregationRule: {}}
  errors: ["aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if aggregationRule is non-nil"]
- change: {/aggregationRule: {clusterRoleSelectors: [{matchExpressions: [{key: a, operator: X}]}]}}
  errors: ["aggregationRule.clusterRoleSelectors[0].matchExpressions[0].operator: Invalid value: \"X\": not a valid selector operator", "aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector."]
