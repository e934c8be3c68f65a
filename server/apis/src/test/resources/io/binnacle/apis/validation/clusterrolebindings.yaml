# Source of the rules: ValidateClusterRoleBinding in pkg/apis/rbac/validation of Kubernetes 1.36.
base:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: x}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a}
create:
- change: {/roleRef/name: ""}
  errors: ["roleRef.name: Required value"]
- change: {/roleRef/apiGroup: a}
  errors: ["roleRef.apiGroup: Unsupported value: \"a\": supported values: \"rbac.authorization.k8s.io\""]
- change: {/subjects: [{kind: User, apiGroup: a, name: a}]}
  errors: ["subjects[0].apiGroup: Unsupported value: \"a\": supported values: \"rbac.authorization.k8s.io\""]
- change: {/subjects: [{kind: ServiceAccount, apiGroup: a, name: a, namespace: b}]}
  errors: ["subjects[0].apiGroup: Unsupported value: \"a\": supported values: \"\""]
- change: {/subjects: [{kind: X, name: a}]}
  errors: ["subjects[0].kind: Unsupported value: \"X\": supported values: \"ServiceAccount\", \"User\", \"Group\""]
update:
- change: {/roleRef/name: b}
  errors: ["roleRef: Invalid value: {\"APIGroup\":\"rbac.authorization.k8s.io\",\"Kind\":\"ClusterRole\",\"Name\":\"b\"}: cannot change roleRef"]
- kubernetes: "1.37"
  change: {/roleRef/name: ""}
  errors:
  - "roleRef.name: Required value"
  - "roleRef: Invalid value: {\"APIGroup\":\"rbac.authorization.k8s.io\",\"Kind\":\"ClusterRole\",\"Name\":\"\"}: field is immutable"
