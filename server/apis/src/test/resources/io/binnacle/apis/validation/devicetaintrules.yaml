# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: resource.k8s.io/v1
  kind: DeviceTaintRule
  metadata: {name: x}
  spec: {taint: {key: a, effect: None, timeAdded: "2026-01-01T00:00:00Z"}}
create:
- change: {}
- change: {/spec/deviceSelector: {}}
- change: {/spec/deviceSelector: {driver: "", pool: "", device: a.b}}
  errors:
  - "spec.deviceSelector.driver: Required value"
  - "spec.deviceSelector.pool: Required value"
  - "spec.deviceSelector.device: Invalid value: \"a.b\": must not contain dots"
- change: {/spec/taint/effect: null}
  errors:
  - "spec.taint.effect: Required value"
- change: {/spec/taint/effect: X, /spec/taint/value: "-"}
  errors:
  - "spec.taint.value: Invalid value: \"-\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - "spec.taint.effect: Unsupported value: \"X\": supported values: \"NoExecute\", \"NoSchedule\", \"None\""
update:
- change: {/spec/taint/effect: NoExecute}
- change: {/spec/taint/effect: X}
  errors:
  - "spec.taint.effect: Unsupported value: \"X\": supported values: \"NoExecute\", \"NoSchedule\", \"None\""
status:
- change: {/status: {conditions: [{type: A, status: "True", reason: R, message: m, lastTransitionTime: "2026-01-01T00:00:00Z"}]}}
- change: {/status: {conditions: [{type: A, status: "True", reason: R, message: m, lastTransitionTime: "2026-01-01T00:00:00Z"}, {type: A, status: "True", reason: R, message: m, lastTransitionTime: "2026-01-01T00:00:00Z"}]}}
  errors:
  - "status.conditions[1]: Duplicate value: \"A\""
