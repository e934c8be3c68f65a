# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: scheduling.k8s.io/v1beta1
  kind: Workload
  metadata: {name: x}
  spec:
    podGroupTemplates:
    - {name: a, schedulingPolicy: {gang: {minCount: 2}}}
    - {name: b, schedulingPolicy: {basic: {}}}
create:
- change: {}
- change: {/spec/podGroupTemplates: [], /spec/controllerRef: {kind: ".."}}
  errors:
  - "spec: Invalid value: \"\": must specify one of: `podGroupTemplates`, `compositePodGroupTemplates`"
  - "spec.controllerRef.kind: Invalid value: \"..\": may not be '..'"
  - "spec.controllerRef.name: Required value"
- change: {/spec/podGroupTemplates/0/priority: 0, /spec/podGroupTemplates/1/name: ""}
  errors:
  - "spec: Invalid value: null: detected multiple priority configurations"
  - "spec.podGroupTemplates[1].name: Required value"
update:
- change: {/spec/podGroupTemplates: [{name: b, schedulingPolicy: {basic: {}}}, {name: a, schedulingPolicy: {gang: {minCount: 3}}}]}
- change: {/spec/podGroupTemplates/1/name: c}
  errors:
  - "spec.podGroupTemplates[1]: Forbidden: item may not be added"
  - "spec.podGroupTemplates: Forbidden: item may not be removed"
- change: {/spec/podGroupTemplates/1/schedulingPolicy: {gang: {minCount: 1}}}
  errors:
  - "spec.podGroupTemplates[1].schedulingPolicy.basic: Invalid value: null: field is immutable"
  - "spec.podGroupTemplates[1].schedulingPolicy.gang: Invalid value: null: field cannot be set once created"
