# Source of the rules: ValidateValidatingAdmissionPolicy in pkg/apis/admissionregistration/validation
# of Kubernetes 1.36.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: x}
  spec:
    matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}
    validations: [{expression: "true"}]
create:
- change: {/spec/validations/0/expression: " "}
  errors: ["spec.validations[0].expression: Required value: expression is not specified"]
- change: {/spec/validations: []}
  errors: ["spec.validations: Required value: validations or auditAnnotations must contain at least one item", "spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item"]
- change: {/spec/variables: [{name: for, expression: "1"}]}
  errors: ["spec.variables[0].name: Invalid value: \"for\": must be a valid CEL identifier"]
- change: {/spec/paramKind: {apiVersion: a/b/c, kind: X}}
  errors: ["spec.paramKind.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string: a/b/c"]
status:
- change: {/status/conditions: [{type: A, status: "False", reason: S, message: ""}]}
  errors: ["status.conditions[0].lastTransitionTime: Required value"]
- change: {/status/typeChecking: {expressionWarnings: [{fieldRef: "", warning: ""}]}}
  errors:
  - "status.typeChecking.expressionWarnings[0].warning: Required value"
  - "status.typeChecking.expressionWarnings[0].fieldRef: Required value"
