# Source of the rules: ValidatePriorityClass in pkg/apis/scheduling/validation of Kubernetes 1.36.
base:
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: x}
  value: 10
create:
- change: {/value: 1000000001}
  errors: ["value: Forbidden: maximum allowed value of a user defined priority is 1000000000"]
- change: {/metadata/name: system-x}
  errors: ["metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for system use only. error: system-x is not a known system priority class"]
- change: {/metadata/name: system-node-critical}
  errors: ["metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for system use only. error: value of system-node-critical PriorityClass must be 2000001000"]
- change: {/preemptionPolicy: X}
  errors: ["preemptionPolicy: Unsupported value: \"X\": supported values: \"PreemptLowerPriority\", \"Never\""]
update:
- change: {/value: 11, /preemptionPolicy: Never}
  errors: ["value: Forbidden: may not be changed in an update.", "preemptionPolicy: Invalid value: \"Never\": field is immutable"]
