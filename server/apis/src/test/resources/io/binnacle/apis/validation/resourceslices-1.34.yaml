# The errors that kube-apiserver 1.34.4 returns, without repetitions.
kubernetes: "1.34"
gates: {DRAPartitionableDevices: true, DRADeviceTaints: true}
base: {apiVersion: resource.k8s.io/v1, metadata: {name: x}, kind: ResourceSlice, spec: {driver: d, nodeName: m, pool: {name: p, generation: 1, resourceSliceCount: 1}, devices: [{name: e}]}}
create:
- change: {/spec/devices: [{name: e}, {name: e}]}
  errors:
  - "spec.devices[1].name: Duplicate value: \"e\""
- change: {/spec/devices/0/attributes: {a: {}}}
  errors:
  - "spec.devices[0].attributes[a]: Required value: exactly one value must be specified"
- change: {/spec/devices/0/attributes: {? '' : {int: 1}}}
  errors:
  - "spec.devices[0].attributes[]: Required value: name required"
- change: {/spec/devices/0/attributes: {/a: {int: 1}}}
  errors:
  - "spec.devices[0].attributes[/a]: Required value: the domain must not be empty"
- change: {/spec/devices/0/taints: [{key: k, effect: None}]}
  errors:
  - "spec.devices[0].taints[0].effect: Unsupported value: \"None\": supported values: \"NoExecute\", \"NoSchedule\""
- change: {/spec/devices/0/taints: [{key: k, effect: NoSchedule}, {key: k, effect: NoSchedule}, {key: k, effect: NoSchedule}, {key: k, effect: NoSchedule}, {key: k}]}
  errors:
  - "spec.devices[0].taints[4].effect: Required value"
  - "spec.devices[0].taints: Too many: 5: must have at most 4 items"
- change: {/spec/sharedCounters: [{name: s, counters: {a: {value: '1'}}}], /spec/devices/0/consumesCounters: [{counterSet: s, counters: {a: {value: '1'}}}]}
- change: {/spec/sharedCounters: [{name: s, counters: {a: {value: '1'}}}], /spec/devices/0/consumesCounters: [{counterSet: t, counters: {a: {value: '1'}}}, {counterSet: s, counters: {b: {value: '1'}}}]}
  errors:
  - "spec.devices[0].consumesCounters[0].counterSet: Invalid value: \"t\": must reference a counterSet defined in the ResourceSlice sharedCounters"
  - "spec.devices[0].consumesCounters[1].counters: Invalid value: \"b\": must reference a counter defined in the ResourceSlice sharedCounters"
- change: {/spec/sharedCounters: [{name: s, counters: {c0: {value: '1'}, c1: {value: '1'}, c2: {value: '1'}, c3: {value: '1'}, c4: {value: '1'}, c5: {value: '1'}, c6: {value: '1'}, c7: {value: '1'}, c8: {value: '1'}, c9: {value: '1'}, c10: {value: '1'}, c11: {value: '1'}, c12: {value: '1'}, c13: {value: '1'}, c14: {value: '1'}, c15: {value: '1'}, c16: {value: '1'}, c17: {value: '1'}, c18: {value: '1'}, c19: {value: '1'}, c20: {value: '1'}, c21: {value: '1'}, c22: {value: '1'}, c23: {value: '1'}, c24: {value: '1'}, c25: {value: '1'}, c26: {value: '1'}, c27: {value: '1'}, c28: {value: '1'}, c29: {value: '1'}, c30: {value: '1'}, c31: {value: '1'}, c32: {value: '1'}}}]}
  errors:
  - "spec.sharedCounters: Invalid value: 33: the total number of shared counters must not exceed 32"
