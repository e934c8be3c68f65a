# Source of the rules: ValidatePriorityLevelConfiguration in pkg/apis/flowcontrol/validation of
# Kubernetes 1.36.
base:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata: {name: x}
  spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}
create:
- change: {/spec/limited/lendablePercent: 101}
  errors: ["spec.limited.lendablePercent: Invalid value: 101: must be between 0 and 100, inclusive"]
- change: {/spec/limited/limitResponse: {type: Queue, queuing: {queues: 4, handSize: 5, queueLengthLimit: 1}}}
  errors: ["spec.limited.limitResponse.queuing.handSize: Invalid value: 5: should not be greater than queues (4)"]
- change: {/spec/type: Exempt}
  errors: ["spec.type: Invalid value: \"Exempt\": must be 'Exempt' if and only if `name` is 'exempt'", "spec.limited: Forbidden: must be nil if the type is not Limited"]
- change: {/metadata/name: catch-all}
  errors:
  - "spec: Invalid value: {\"Type\":\"Limited\",\"Limited\":{\"NominalConcurrencyShares\":1,\"LimitResponse\":{\"Type\":\"Reject\",\"Queuing\":null},\"LendablePercent\":0,\"BorrowingLimitPercent\":null},\"Exempt\":null}: spec of 'catch-all' must equal the fixed value"
- change: {/metadata/name: exempt, /spec: {type: Exempt, exempt: {nominalConcurrencyShares: 5, lendablePercent: 0}}}
- change: {/metadata/name: exempt, /spec: {type: Limited, limited: {nominalConcurrencyShares: 5, limitResponse: {type: Queue, queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}, lendablePercent: 0}}}
  errors:
  - "spec.type: Invalid value: \"Limited\": must be 'Exempt' if and only if `name` is 'exempt'"
  - "spec: Invalid value: {\"Type\":\"Limited\",\"Limited\":{\"NominalConcurrencyShares\":5,\"LimitResponse\":{\"Type\":\"Queue\",\"Queuing\":{\"Queues\":64,\"HandSize\":8,\"QueueLengthLimit\":50}},\"LendablePercent\":0,\"BorrowingLimitPercent\":null},\"Exempt\":null}: spec of 'exempt' except the 'spec.exempt' field must equal the fixed value"
- kubernetes: "1.37"
  change: {/spec/type: "", /spec/exempt: {}}
  errors:
  - "spec.exempt: Forbidden"
  - "spec.limited: Forbidden"
  - "spec.type: Required value"
- kubernetes: "1.37"
  change: {/spec/limited: null, /spec/exempt: {}}
  errors:
  - "spec.exempt: Forbidden"
  - "spec.limited: Required value"
- kubernetes: "1.37"
  change: {/spec/limited/limitResponse: {type: Queue}}
  errors:
  - "spec.limited.limitResponse.queuing: Required value"
- kubernetes: "1.37"
  change: {/spec/limited/limitResponse/queuing: {}}
  errors:
  - "spec.limited.limitResponse.queuing: Forbidden"
- kubernetes: "1.35"
  change: {/spec/type: ""}
  errors:
  - "spec.type: Unsupported value: \"\": supported values: \"Exempt\", \"Limited\""
update:
- from: {/metadata/name: catch-all, /spec: {type: Limited, limited: {nominalConcurrencyShares: 5, limitResponse: {type: Reject}, lendablePercent: 0}}}
  change: {/spec/limited/nominalConcurrencyShares: 6}
  errors:
  - "spec: Invalid value: {\"Type\":\"Limited\",\"Limited\":{\"NominalConcurrencyShares\":6,\"LimitResponse\":{\"Type\":\"Reject\",\"Queuing\":null},\"LendablePercent\":0,\"BorrowingLimitPercent\":null},\"Exempt\":null}: spec of 'catch-all' must equal the fixed value"
