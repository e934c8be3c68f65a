# Source of the rules: ValidateLimitRange in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: LimitRange
  metadata: {name: x, namespace: default}
  spec: {limits: [{type: Container, max: {cpu: "2"}}]}
create:
- change: {}
- change: {/spec/limits/0/type: X}
  errors: ["spec.limits[0].type: Invalid value: \"X\": must be a standard limit type or fully qualified"]
- change: {/spec/limits/0/type: a.b/c}
- change: {/spec/limits/-: {type: Container}}
  errors: ["spec.limits[1].type: Duplicate value: \"Container\""]
- change: {/spec/limits/0/max: {pods: "2"}}
  errors:
  - "spec.limits[0].max[pods]: Invalid value: \"pods\": must be a standard resource for containers"
  - "spec.limits[0].default[pods]: Invalid value: \"pods\": must be a standard resource for containers"
  - "spec.limits[0].defaultRequest[pods]: Invalid value: \"pods\": must be a standard resource for containers"
- change: {/spec/limits/0: {type: Pod, default: {cpu: 1}, defaultRequest: {cpu: 1}}}
  errors:
  - "spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'"
  - "spec.limits[0].defaultRequest: Forbidden: may not be specified when `type` is 'Pod'"
- change: {/spec/limits/0: {type: PersistentVolumeClaim, default: {storage: 1Gi}}}
  errors: ["spec.limits[0].limits: Required value: either minimum or maximum storage value is required, but neither was provided"]
- change: {/spec/limits/0: {type: PersistentVolumeClaim, min: {storage: 1Gi}}}
- change: {/spec/limits/0: {type: PersistentVolumeClaim, min: {storage: 2Gi}, max: {storage: 1Gi}}}
  errors: ["spec.limits[0].min[storage]: Invalid value: \"2Gi\": min value 2Gi is greater than max value 1Gi"]
- change: {/spec/limits/0/maxLimitRequestRatio: {cpu: 500m}}
  errors: ["spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: \"500m\": ratio 500m is less than 1"]
- change: {/spec/limits/0/min: {cpu: 1}, /spec/limits/0/maxLimitRequestRatio: {cpu: 3}}
  errors: ["spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: \"3\": ratio 3 is greater than max/min = 2.000000"]
- change: {/spec/limits/0: {type: Container, default: {a.b/c: 2}, defaultRequest: {a.b/c: 1}}}
  errors: ["spec.limits[0].defaultRequest[a.b/c]: Invalid value: \"1\": default value 2 must equal to defaultRequest value 1 in a.b/c"]
- change: {/spec/limits/0: {type: Container, default: {cpu: 1}, defaultRequest: {cpu: 2}}}
  errors: ["spec.limits[0].defaultRequest[cpu]: Invalid value: \"2\": default request value 2 is greater than default limit value 1"]
