# Source of the rules: ValidateNamespace in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: Namespace
  metadata: {name: x}
create:
- change: {/spec/finalizers: [kubernetes, a.b/c]}
- change: {/spec/finalizers: [a]}
  errors: ["spec.finalizers: Invalid value: \"a\": name is neither a standard finalizer name nor is it fully qualified"]
update:
- change: {/spec/finalizers: [a]}
  errors:
  - "spec.finalizers: Invalid value: \"a\": name is neither a standard finalizer name nor is it fully qualified"
