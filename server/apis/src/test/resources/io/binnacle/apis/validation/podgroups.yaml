# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: scheduling.k8s.io/v1beta1
  kind: PodGroup
  metadata: {name: x}
  spec: {schedulingPolicy: {gang: {minCount: 2}}}
create:
- change: {}
- change: {/spec/schedulingPolicy: {basic: {}}, /spec/workloadRef: {workloadName: w, templateName: t}}
- change: {/spec/schedulingPolicy: {}, /spec/disruptionMode: {}, /spec/workloadRef: {}}
  errors:
  - "spec.workloadRef.workloadName: Required value"
  - "spec.workloadRef.templateName: Required value"
  - "spec.schedulingPolicy: Invalid value: \"\": must specify one of: `basic`, `gang`"
  - "spec.disruptionMode: Invalid value: \"\": must specify one of: `single`, `all`"
- change: {/spec/schedulingPolicy: {basic: {}, gang: {}}}
  errors:
  - "spec.schedulingPolicy: Invalid value: \"{basic, gang}\": must specify exactly one of: `basic`, `gang`"
  - "spec.schedulingPolicy.gang.minCount: Required value"
- change: {/spec/schedulingPolicy/gang/minCount: -1, /spec/priority: 1000000001}
  errors:
  - "spec.schedulingPolicy.gang.minCount: Invalid value: -1: must be greater than or equal to 1"
  - "spec.priority: Invalid value: 1000000001: must be less than or equal to 1000000000"
update:
- change: {/spec/schedulingPolicy/gang/minCount: 3}
- change: {/spec/disruptionMode: {single: {}}}
- change: {/spec/schedulingPolicy: {basic: {}}, /spec/disruptionMode: {all: {}}, /spec/priority: 0}
  errors:
  - "spec.schedulingPolicy.basic: Invalid value: null: field is immutable"
  - "spec.schedulingPolicy.gang: Invalid value: null: field cannot be cleared once set"
  - "spec.disruptionMode: Invalid value: null: field is immutable"
  - "spec.priority: Invalid value: null: field is immutable"
status:
- change: {/status: {conditions: [{type: A, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}
  errors:
  - "status.conditions[0].reason: Required value"
