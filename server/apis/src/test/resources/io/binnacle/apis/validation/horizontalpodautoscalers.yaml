# Source of the rules: ValidateHorizontalPodAutoscaler in pkg/apis/autoscaling/validation of
# Kubernetes 1.36.
base:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: x, namespace: default}
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, minReplicas: 1, maxReplicas: 2}
create:
- change: {/spec/maxReplicas: 0}
  errors:
  - "spec.maxReplicas: Required value: must be set and greater than 0"
  - "spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`"
- change: {/spec/maxReplicas: -1, /spec/minReplicas: null}
  errors:
  - "spec.maxReplicas: Invalid value: -1: must be greater than or equal to 1"
  - "spec.maxReplicas: Invalid value: -1: must be greater than or equal to `minReplicas`"
- change: {/spec/minReplicas: 3}
  errors: ["spec.maxReplicas: Invalid value: 2: must be greater than or equal to `minReplicas`"]
- change: {/spec/minReplicas: 0}
  errors:
  - "spec.minReplicas: Invalid value: 0: must be greater than or equal to 1"
  - "spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas"
- change: {/spec/scaleTargetRef/name: a/b}
  errors: ["spec.scaleTargetRef.name: Invalid value: \"a/b\": may not contain '/'"]
- change: {/spec/scaleTargetRef/apiVersion: v1}
  errors: ["spec.scaleTargetRef.apiVersion: Invalid value: \"v1\": apiVersion must specify API group"]
- change: {/spec/scaleTargetRef/apiVersion: a/b/c}
  errors: ["spec.scaleTargetRef.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string: a/b/c"]
- change: {/spec/scaleTargetRef/apiVersion: v1, /spec/scaleTargetRef/kind: ReplicationController}
- change: {/spec/metrics: [{type: Resource}]}
  errors: ["spec.metrics[0].resource: Required value: must populate information for the given metric source"]
- change: {/spec/metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization}}}]}
  errors: ["spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization"]
- change: {/spec/metrics: [{type: Resource, resource: {name: cpu, target: {type: X, averageUtilization: 0}}}]}
  errors:
  - "spec.metrics[0].resource.target.type: Invalid value: \"X\": must be either Utilization, Value, or AverageValue"
  - "spec.metrics[0].resource.target.averageUtilization: Invalid value: 0: must be greater than 0"
- change: {/spec/metrics: [{type: Pods, pods: {metric: {name: a}, target: {type: Value, value: "0"}}}]}
  errors:
  - "spec.metrics[0].pods.target.value: Invalid value: \"0\": must be positive"
  - "spec.metrics[0].pods.target.averageValue: Required value: must specify a positive target averageValue"
- change: {/spec/metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: "1", averageValue: "1"}}}]}
  errors: ["spec.metrics[0].external.target.value: Forbidden: may not set both a target value for metric and a per-pod target"]
- change: {/spec/behavior: {scaleUp: {stabilizationWindowSeconds: 3601, selectPolicy: X}}}
  errors:
  - "spec.behavior.scaleUp.stabilizationWindowSeconds: Invalid value: 3601: must be less than or equal to 3600"
  - "spec.behavior.scaleUp.selectPolicy: Unsupported value: \"X\": supported values: \"Disabled\", \"Max\", \"Min\""
- change: {/spec/behavior: {scaleDown: {policies: [{type: X, value: 0, periodSeconds: 1801}]}}}
  errors:
  - "spec.behavior.scaleDown.policies[0].type: Unsupported value: \"X\": supported values: \"Percent\", \"Pods\""
  - "spec.behavior.scaleDown.policies[0].value: Invalid value: 0: must be greater than zero"
  - "spec.behavior.scaleDown.policies[0].periodSeconds: Invalid value: 1801: must be less than or equal to 1800"
- kubernetes: "1.37"
  change: {/spec/maxReplicas: 0}
  errors:
  - "spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`"
  - "spec.maxReplicas: Required value"
- kubernetes: "1.37"
  change: {/spec/minReplicas: -1, /spec/maxReplicas: -2}
  errors:
  - "spec.maxReplicas: Invalid value: -2: must be greater than or equal to `minReplicas`"
  - "spec.minReplicas: Invalid value: -1: must be greater than or equal to 0"
  - "spec.maxReplicas: Invalid value: -2: must be greater than or equal to 1"
- kubernetes: "1.37"
  change: {/spec/minReplicas: 0}
  errors:
  - "spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas"
- kubernetes: "1.37"
  change: {/spec/minReplicas: 0, /spec/metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: "1"}}}]}
- kubernetes: "1.37"
  gates: {HPAScaleToZero: false}
  change: &zero {/spec/minReplicas: 0, /spec/metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: "1"}}}]}
  errors: ["spec.minReplicas: Invalid value: 0: must be greater than or equal to 1"]
- gates: {HPAScaleToZero: true}
  change: *zero
- kubernetes: "1.35"
  change: {/spec/maxReplicas: 0}
  errors:
  - "spec.maxReplicas: Invalid value: 0: must be greater than 0"
  - "spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`"
update:
- from: {/spec/scaleTargetRef/apiVersion: v1}
  change: {/spec/maxReplicas: 3}
status:
- change: {/status/currentReplicas: -1}
  errors: ["status.currentReplicas: Invalid value: -1: must be greater than or equal to 0"]
- kubernetes: "1.37"
  change: {/status/conditions: [{type: A, status: "True", observedGeneration: -1}]}
  errors:
  - "status.conditions[0].observedGeneration: Invalid value: -1: must be greater than or equal to 0"
