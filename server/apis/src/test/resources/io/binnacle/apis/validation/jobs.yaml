# What kube-apiserver 1.36 says of Jobs: ValidateJob, ValidateJobUpdate and ValidateJobUpdateStatus
# in pkg/apis/batch/validation.
base:
  apiVersion: batch/v1
  kind: Job
  metadata: {name: x, namespace: default, uid: u}
  spec:
    manualSelector: true
    selector: {matchLabels: {a: b}}
    template:
      metadata: {labels: {a: b}}
      spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}
create:
- change: {}
- change: {/spec/parallelism: -1, /spec/completions: -1, /spec/backoffLimit: -1}
  errors:
  - "spec.parallelism: Invalid value: -1: must be greater than or equal to 0"
  - "spec.completions: Invalid value: -1: must be greater than or equal to 0"
  - "spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/activeDeadlineSeconds: -1, /spec/ttlSecondsAfterFinished: -1}
  errors:
  - "spec.activeDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0"
  - "spec.ttlSecondsAfterFinished: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/completionMode: x}
  errors:
  - "spec.completionMode: Unsupported value: \"x\": supported values: \"NonIndexed\", \"Indexed\""
- change: {/spec/completionMode: Indexed, /spec/completions: null}
- change: {/spec/completionMode: Indexed, /spec/completions: 3}
- change: {/spec/completionMode: Indexed, /spec/completions: 3, /spec/parallelism: 100001}
  errors:
  - "spec.parallelism: Invalid value: 100001: must be less than or equal to 100000 when completion mode is Indexed"
- change: {/spec/backoffLimitPerIndex: 1}
  errors:
  - "spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode"
- change: {/spec/maxFailedIndexes: 1}
  errors:
  - "spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified"
  - "spec.maxFailedIndexes: Invalid value: 1: requires indexed completion mode"
- change: {/spec/completionMode: Indexed, /spec/completions: 3, /spec/backoffLimitPerIndex: 1, /spec/maxFailedIndexes: 4}
  errors:
  - "spec.maxFailedIndexes: Invalid value: 4: must be less than or equal to completions"
- change: {/spec/completionMode: Indexed, /spec/completions: 100001, /spec/backoffLimitPerIndex: 1, /spec/parallelism: 10001}
  errors:
  - "spec.maxFailedIndexes: Required value: must be specified when completions is above 100000"
  - "spec.parallelism: Invalid value: 10001: must be less than or equal to 10000 when completions are above 100000 and used with backoff limit per index"
- change: {/spec/managedBy: x}
  errors:
  - "spec.managedBy: Invalid value: \"x\": must be a domain-prefixed path (such as \"acme.io/foo\")"
- change: {/spec/managedBy: ''}
  errors:
  - "spec.managedBy: Required value"
- change: {/spec/managedBy: A.b/c d}
  errors:
  - "spec.managedBy: Invalid value: \"A.b\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.managedBy: Invalid value: \"c d\": Invalid path (regex used for validation is '[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')"
- change: {/spec/template/spec/restartPolicy: Always}
  errors:
  - "spec.template.spec.restartPolicy: Required value: valid values: \"OnFailure\", \"Never\""
- change: {/spec/template/spec/restartPolicy: Perhaps}
  errors:
  - "spec.template.spec.restartPolicy: Unsupported value: \"Perhaps\": supported values: \"Always\", \"OnFailure\", \"Never\""
  - "spec.template.spec.restartPolicy: Unsupported value: \"Perhaps\": supported values: \"OnFailure\", \"Never\""
- change: {/spec/selector: null}
  errors:
  - "spec.selector: Required value"
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/selector/matchLabels/a: z}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/manualSelector: null}
  errors:
  - "spec.template.metadata.labels[controller-uid]: Required value: must be 'u'"
  - "spec.template.metadata.labels[job-name]: Required value: must be 'x'"
  - "spec.template.metadata.labels[batch.kubernetes.io/controller-uid]: Required value: must be 'u'"
  - "spec.template.metadata.labels[batch.kubernetes.io/job-name]: Required value: must be 'x'"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"a\":\"b\"}}: `selector` not auto-generated"
- change: {/spec/podReplacementPolicy: x}
  errors:
  - "spec.podReplacementPolicy: Unsupported value: \"x\": supported values: \"Failed\", \"TerminatingOrFailed\""
- change: {/spec/podFailurePolicy: {rules: [{action: x}]}}
  errors:
  - "spec.podFailurePolicy.rules[0].action: Unsupported value: \"x\": supported values: \"Count\", \"FailIndex\", \"FailJob\", \"Ignore\""
  - "spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required"
- change: {/spec/podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: a b, status: Maybe}]}]}}
  errors:
  - "spec.podFailurePolicy.rules[0].onPodConditions[0].type: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.podFailurePolicy.rules[0].onPodConditions[0].status: Unsupported value: \"Maybe\": supported values: \"False\", \"True\", \"Unknown\""
- change: {/spec/podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [0, 3, 2, 2], containerName: q}}]}}
  errors:
  - "spec.podFailurePolicy.rules[0].action: Invalid value: \"FailIndex\": requires the backoffLimitPerIndex to be set"
  - "spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: \"q\": must be one of the container or initContainer names in the pod template"
  - "spec.podFailurePolicy.rules[0].onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator"
  - "spec.podFailurePolicy.rules[0].onExitCodes.values[3]: Duplicate value: 2"
  - "spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [0,3,2,2]: must be ordered"
- change: {/spec/podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: Is, values: []}, onPodConditions: [{type: A, status: 'True'}]}]}}
  errors:
  - "spec.podFailurePolicy.rules[0].onExitCodes.operator: Unsupported value: \"Is\": supported values: \"In\", \"NotIn\""
  - "spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: []: at least one value is required"
  - "spec.podFailurePolicy.rules[0]: Invalid value: specifying both OnExitCodes and OnPodConditions is not supported"
- change: {/spec/podFailurePolicy: {rules: []}, /spec/template/spec/restartPolicy: OnFailure}
  errors:
  - "spec.template.spec.restartPolicy: Invalid value: \"OnFailure\": only \"Never\" is supported when podFailurePolicy is specified"
- change: {/spec/podFailurePolicy: {rules: []}, /spec/podReplacementPolicy: TerminatingOrFailed}
  errors:
  - "spec.podReplacementPolicy: Unsupported value: \"TerminatingOrFailed\": supported values: \"Failed\""
- change: {/spec/successPolicy: {rules: [{succeededCount: 1}]}}
  errors:
  - "spec.successPolicy: Invalid value: {\"Rules\":[{\"SucceededIndexes\":null,\"SucceededCount\":1}]}: requires indexed completion mode"
- change: {/spec/completionMode: Indexed, /spec/completions: 3, /spec/successPolicy: {rules: []}}
  errors:
  - "spec.successPolicy.rules: Required value: at least one rules must be specified when the successPolicy is specified"
- change: {/spec/completionMode: Indexed, /spec/completions: 3, /spec/successPolicy: {rules: [{}]}}
  errors:
  - "spec.successPolicy.rules[0]: Required value: at least one of succeededCount or succeededIndexes must be specified"
- change: {/spec/completionMode: Indexed, /spec/completions: 3, /spec/successPolicy: {rules: [{succeededIndexes: 0-3}, {succeededIndexes: '1,0'}, {succeededIndexes: a}, {succeededIndexes: 0-1-2}, {succeededIndexes: '0', succeededCount: 4}]}}
  errors:
  - "spec.successPolicy.rules[0].succeededIndexes: Invalid value: \"0-3\": error parsing succeededIndexes: too large index: \"3\""
  - "spec.successPolicy.rules[1].succeededIndexes: Invalid value: \"1,0\": error parsing succeededIndexes: non-increasing order, previous: 1, current: 0"
  - "spec.successPolicy.rules[2].succeededIndexes: Invalid value: \"a\": error parsing succeededIndexes: cannot convert string to integer for index: \"a\""
  - "spec.successPolicy.rules[3].succeededIndexes: Invalid value: \"0-1-2\": error parsing succeededIndexes: the fragment \"0-1-2\" violates the requirement that an index interval can have at most two parts separated by '-'"
  - "spec.successPolicy.rules[4].succeededCount: Invalid value: 4: must be less than or equal to 3 (the number of specified completions)"
  - "spec.successPolicy.rules[4].succeededCount: Invalid value: 4: must be less than or equal to 1 (the number of indexes in the specified succeededIndexes field)"
- change: {/metadata/name: a.b, /spec/completionMode: Indexed, /spec/completions: 3}
  errors:
  - "metadata.name: Invalid value: \"a.b\": will not able to create pod with invalid DNS label: a.b-2"
update:
- change: {}
- change: {/spec/parallelism: 3, /spec/suspend: true, /spec/ttlSecondsAfterFinished: 5}
  errors:
  - "spec.completions: Invalid value: null: field is immutable"
- change: {/spec/completions: 5}
  errors:
  - "spec.completions: Invalid value: 5: field is immutable"
- from: {/spec/completions: 2}
  change: {/spec/completionMode: Indexed}
  errors:
  - "spec.completionMode: Invalid value: \"Indexed\": field is immutable"
- from: {/spec/completionMode: Indexed, /spec/completions: 2}
  change: {/spec/completions: 5, /spec/parallelism: 5}
- from: {/spec/completionMode: Indexed, /spec/completions: 2}
  change: {/spec/completions: 5}
  errors:
  - "spec.completions: Invalid value: 5: can only be modified in tandem with spec.parallelism"
- change: {/spec/managedBy: a.b/c}
  errors:
  - "spec.managedBy: Invalid value: \"a.b/c\": field is immutable"
- from: {/spec/suspend: true}
  change: {/spec/template/spec/nodeSelector: {a: b}}
- from: {/spec/suspend: true}
  change: {/spec/template/spec/containers/0/resources: {requests: {cpu: '1'}}}
- from:
    /spec/suspend: true
    /status: {startTime: "2026-01-01T00:00:00Z", conditions: [{type: Suspended, status: "True"}]}
  change: {/spec/template/spec/nodeSelector: {a: b}}
- change: {/spec/podFailurePolicy: {rules: []}}
  errors:
  - "spec.podFailurePolicy: Invalid value: {\"Rules\":[]}: field is immutable"
- kubernetes: "1.37"
  change: {/spec/backoffLimit: -1}
  errors:
  - "spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0"
status:
- change: {/status: {active: -1, ready: 2}}
  errors:
  - "status.active: Invalid value: -1: must be greater than or equal to 0"
  - "status.ready: Invalid value: 2: cannot set more ready pods than active"
- from: {/status: {failed: 2, succeeded: 1}}
  change: {/status: {failed: 1}}
  errors:
  - "status.failed: Invalid value: 1: cannot decrease the failed counter"
  - "status.succeeded: Invalid value: 0: cannot decrease the succeeded counter"
- change: {/status: {conditions: [{type: Complete, status: 'True'}]}}
  errors:
  - "status.completionTime: Required value: completionTime is required for Complete jobs"
  - "status.conditions: Invalid value: cannot set Complete=True condition without the SuccessCriteriaMet=true condition"
  - "status.startTime: Required value: startTime is required for finished job"
- change: {/status: {conditions: [{type: Failed, status: 'True'}], startTime: '2024-01-01T00:00:00Z'}}
  errors:
  - "status.conditions: Invalid value: cannot set Failed=True condition without the FailureTarget=true condition"
- change: {/status: {completionTime: '2024-01-01T00:00:00Z'}}
  errors:
  - "status.completionTime: Invalid value: \"2024-01-01T00:00:00Z\": cannot set completionTime when there is no Complete=True condition"
- change: {/status: {completedIndexes: '0'}}
  errors:
  - "status.completedIndexes: Invalid value: \"0\": cannot set non-empty completedIndexes when non-indexed completion mode"
- change: {/status: {uncountedTerminatedPods: {succeeded: [a, ''], failed: [a]}}}
  errors:
  - "status.uncountedTerminatedPods.succeeded[1]: Invalid value: \"\": must not be empty"
  - "status.uncountedTerminatedPods.failed[0]: Duplicate value: \"a\""
- change: {/status: {active: -1}}
  errors:
  - "status.active: Invalid value: -1: must be greater than or equal to 0"
- change: {/status: {ready: 2, active: 1}}
  errors:
  - "status.ready: Invalid value: 2: cannot set more ready pods than active"
- kubernetes: "1.35"
  from: {/status: {startTime: "2026-01-01T00:00:00Z"}}
  change: {/status/startTime: "2026-01-02T00:00:00Z"}
  errors:
  - "status.startTime: Required value: startTime cannot be removed for unsuspended job"
