# Each row: what is changed of the base object, and the faults it then has, in their order.
# Source of the rules: ValidateLease in pkg/apis/coordination/validation of Kubernetes 1.36.
base:
  apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {name: x, namespace: default}
  spec: {holderIdentity: a, leaseDurationSeconds: 15}
create:
- change: {/spec/leaseDurationSeconds: 1}
- change: {/spec/leaseDurationSeconds: 0}
  errors: ["spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0"]
- change: {/spec/leaseDurationSeconds: -1, /spec/leaseTransitions: -1}
  errors:
  - "spec.leaseDurationSeconds: Invalid value: -1: must be greater than 0"
  - "spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/leaseTransitions: 0}
- change: {/spec/preferredHolder: b}
  errors: ["spec.preferredHolder: Forbidden: may only be specified if `strategy` is defined"]
- change: {/spec/preferredHolder: b, /spec/strategy: OldestEmulationVersion}
- change: {/spec/strategy: x}
  errors:
  - "spec.strategy.strategy: Unsupported value: \"x\": supported values: \"OldestEmulationVersion\""
- change: {/spec/strategy: a/b c}
  errors:
  - "spec.strategy.strategy: Invalid value: \"a/b c\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/strategy: OldestEmulationVersion, /spec/preferredHolder: h}
update:
- change: {/spec/leaseTransitions: -1}
  errors: ["spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0"]
- change: {/spec/holderIdentity: b, /spec/leaseDurationSeconds: null}
