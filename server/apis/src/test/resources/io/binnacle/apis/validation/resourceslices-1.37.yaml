# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: x}
  spec: {driver: d, pool: {name: p, resourceSliceCount: 1, generation: 0}, nodeName: host, devices: [{name: a}]}
create:
- change: {/spec/devices/0/attributes: {a: {}}}
  errors:
  - "spec.devices[0].attributes[a]: Invalid value: \"\": must specify one of: `int`, `bool`, `string`, `version`, `ints`, `bools`, `strings`, `versions`"
- change: {/spec/devices/0/attributes: {a: {int: 1, bool: true}}}
  errors:
  - "spec.devices[0].attributes[a]: Invalid value: \"{int, bool}\": must specify exactly one of: `int`, `bool`, `string`, `version`, `ints`, `bools`, `strings`, `versions`"
- change: {/spec/devices/0/consumesCounters: [{counterSet: a, counters: {aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: {value: "1"}}}, {counterSet: a}]}
  errors:
  - "spec.devices[0].consumesCounters[1]: Duplicate value: {\"counterSet\":\"a\"}"
  - "spec.devices[0].consumesCounters[0].counters: Invalid value: \"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\": must be no more than 63 bytes"
  - "spec.devices[0].consumesCounters[1].counters: Required value"
- change: {/spec/devices/0: {name: a, allowMultipleAllocations: true, capacity: {c: {value: "10", requestPolicy: {default: "1", validRange: {min: "2"}}}}}}
  errors:
  - "spec.devices[0].capacity[c].requestPolicy.validRange.default: Invalid value: \"1\": default is less than min: 2"
- change: {/spec/devices/0: {name: a, allowMultipleAllocations: true, capacity: {c: {value: "10", requestPolicy: {default: "3", validRange: {min: "1", max: "2"}}}}}}
  errors:
  - "spec.devices[0].capacity[c].requestPolicy.validRange.default: Invalid value: \"3\": default is more than max: 2"
- change: {/spec/devices/0: {name: a, allowMultipleAllocations: true, capacity: {c: {value: "10", requestPolicy: {default: "1", validRange: {min: "1", step: "0"}}}}}}
  errors:
  - "spec.devices[0].capacity[c].requestPolicy.validRange.step: Invalid value: \"0\": must be greater than zero"
- change: {/spec/devices/0: {name: a, allowMultipleAllocations: true, capacity: {c: {value: "10", requestPolicy: {default: "-1", validRange: {min: "-1", step: "1"}}}}}}
  errors:
  - "spec.devices[0].capacity[c].requestPolicy.validRange.default: Invalid value: \"-1\": must be greater than or equal to 0"
  - "spec.devices[0].capacity[c].requestPolicy.validRange.min: Invalid value: \"-1\": must be greater than or equal to 0"
update:
- from: {/spec/devices/0: {name: a, allowMultipleAllocations: true, capacity: {c: {value: "10", requestPolicy: {default: "1", validRange: {min: "1"}}}}}}
  change: {/spec/devices/0/allowMultipleAllocations: false}
