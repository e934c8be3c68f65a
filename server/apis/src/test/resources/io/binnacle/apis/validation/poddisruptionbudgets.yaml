# Source of the rules: ValidatePodDisruptionBudget in pkg/apis/policy/validation of Kubernetes 1.36.
base:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: x, namespace: default}
  spec: {maxUnavailable: 1}
create:
- change: {/spec/maxUnavailable: -1}
  errors: ["spec.maxUnavailable: Invalid value: -1: must be greater than or equal to 0"]
- change: {/spec/maxUnavailable: 00100%}
- change: {/spec/maxUnavailable: 101%}
  errors: ["spec.maxUnavailable: Invalid value: \"101%\": must not be greater than 100%"]
- change: {/spec/minAvailable: 1}
  errors: ["spec: Invalid value: {\"MinAvailable\":1,\"Selector\":null,\"MaxUnavailable\":1,\"UnhealthyPodEvictionPolicy\":null}: minAvailable and maxUnavailable cannot be both set"]
- change: {/spec/unhealthyPodEvictionPolicy: X}
  errors: ["spec.unhealthyPodEvictionPolicy: Unsupported value: \"X\": supported values: \"AlwaysAllow\", \"IfHealthyBudget\""]
status:
- change: {/status/conditions: [{type: A, status: Maybe, reason: R, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  errors: ["status.conditions[0].status: Unsupported value: \"Maybe\": supported values: \"False\", \"True\", \"Unknown\""]
- change: {/status/expectedPods: -1}
  errors: ["status.expectedPods: Invalid value: -1: must be greater than or equal to 0"]
- kubernetes: "1.37"
  change: {/status/conditions: [{reason: A, lastTransitionTime: "2026-01-01T00:00:00Z"}, {reason: A, status: X, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  errors:
  - "status.conditions[0].type: Required value: is required"
  - "status.conditions[0].status: Required value"
  - "status.conditions[1]: Duplicate value: \"\""
  - "status.conditions[1].type: Required value: is required"
  - "status.conditions[1].status: Unsupported value: \"X\": supported values: \"False\", \"True\", \"Unknown\""
