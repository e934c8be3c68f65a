source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: v1, kind: LimitRange, metadata: {name: x, namespace: default}, spec: {limits: [{type: Container}]}}
created:
- {sent: {/spec/limits/0/max: {cpu: "2"}}, comes: {/spec/limits/0: {type: Container, max: {cpu: "2"}, default: {cpu: "2"}, defaultRequest: {cpu: "2"}}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/max: {cpu: "2"}, /spec/limits/0/default: {cpu: "1"}}, comes: {/spec/limits/0: {type: Container, max: {cpu: "2"}, default: {cpu: "1"}, defaultRequest: {cpu: "1"}}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/min: {cpu: 100m}}, comes: {/spec/limits/0: {type: Container, min: {cpu: 100m}, defaultRequest: {cpu: 100m}}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/min: {cpu: 100m}, /spec/limits/0/max: {cpu: "2"}}, comes: {/spec/limits/0/default: {cpu: "2"}, /spec/limits/0/defaultRequest: {cpu: "2"}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/defaultRequest: {cpu: 50m}, /spec/limits/0/default: {cpu: "1"}}, comes: {/spec/limits/0/defaultRequest: {cpu: 50m}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/max: {cpu: "2", memory: 1Gi}, /spec/limits/0/default: {cpu: "1"}, /spec/limits/0/min: {example.com/a: "1"}}, comes: {/spec/limits/0/default: {cpu: "1", memory: 1Gi}, /spec/limits/0/defaultRequest: {cpu: "1", memory: 1Gi, example.com/a: "1"}}, source: SetDefaults_LimitRangeItem}
- {sent: {}, comes: {/spec/limits/0: {type: Container}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0: {type: Pod, max: {cpu: "2"}}}, comes: {/spec/limits/0: {type: Pod, max: {cpu: "2"}}}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/type: PersistentVolumeClaim, /spec/limits/0/max: {storage: 1Gi}}, comes: {/spec/limits/0/default: null}, source: SetDefaults_LimitRangeItem}
- {sent: {/spec/limits/0/max: {cpu: 1u}}, comes: {/spec/limits/0: {type: Container, max: {cpu: 1m}, default: {cpu: 1m}, defaultRequest: {cpu: 1m}}}, source: SetDefaults_ResourceList}
- {sent: {/spec/limits/0/maxLimitRequestRatio: {cpu: 1u}}, comes: {/spec/limits/0/maxLimitRequestRatio: {cpu: 1m}}, source: SetDefaults_ResourceList}
- {sent: {}, comes: {/metadata/name: x}, source: pkg/registry/core/limitrange PrepareForCreate}
