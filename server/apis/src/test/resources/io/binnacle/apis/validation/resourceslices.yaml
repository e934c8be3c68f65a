# Source of the rules: ValidateResourceSlice and ValidateResourceSliceUpdate in
# pkg/apis/resource/validation of Kubernetes 1.36.
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: x, resourceVersion: '1'}
  spec:
    driver: d
    pool: {name: p, resourceSliceCount: 1, generation: 0}
    nodeName: host
    devices:
    - {name: a}
create:
- change: {}
- change: {/spec/driver: ''}
  errors:
  - "spec.driver: Required value"
- change: {/spec/driver: A_}
  errors:
  - "spec.driver: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/pool: {name: '', resourceSliceCount: 0, generation: -1}}
  errors:
  - "spec.pool.name: Required value"
  - "spec.pool.resourceSliceCount: Invalid value: 0: must be greater than zero"
  - "spec.pool.generation: Invalid value: -1: must be greater than or equal to zero"
- change: {/spec/pool/name: a/B_}
  errors:
  - "spec.pool.name: Invalid value: \"B_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/pool/name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
  errors:
  - "spec.pool.name: Too long: may not be more than 253 bytes"
  - "spec.pool.name: Invalid value: \"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\": must be no more than 253 characters"
- change: {/spec/nodeName: ''}
  errors:
  - "spec.nodeName: Invalid value: \"\": must be either unset or set to a non-empty string"
  - "spec: Required value: exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"
- change: {/spec/nodeName: B_}
  errors:
  - "spec.nodeName: Invalid value: \"B_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/nodeName: null}
  errors:
  - "spec: Required value: exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"
- change: {/spec/allNodes: true}
  errors:
  - "spec: Invalid value: \"{`nodeName`, `allNodes`}\": exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required, but multiple fields are set"
- change: {/spec/allNodes: false, /spec/perDeviceNodeSelection: false}
  errors:
  - "spec.allNodes: Invalid value: false: must be either unset or set to true"
  - "spec.perDeviceNodeSelection: Invalid value: false: must be either unset or set to true"
- change: {/spec/nodeName: null, /spec/nodeSelector: {nodeSelectorTerms: []}}
  errors:
  - "spec.nodeSelector.nodeSelectorTerms: Required value: must have at least one node selector term"
  - "spec.nodeSelector.nodeSelectorTerms: Invalid value: []: must have exactly one node selector term"
- change: {/spec/nodeName: null, /spec/nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: '', operator: x}]}, {}]}}
  errors:
  - "spec.nodeSelector.nodeSelectorTerms[0].matchExpressions[0].operator: Invalid value: \"x\": not a valid selector operator"
  - "spec.nodeSelector.nodeSelectorTerms[0].matchExpressions[0].key: Invalid value: \"\": name part must be non-empty"
  - "spec.nodeSelector.nodeSelectorTerms[0].matchExpressions[0].key: Invalid value: \"\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.nodeSelector.nodeSelectorTerms: Invalid value: [{\"MatchExpressions\":[{\"Key\":\"\",\"Operator\":\"x\",\"Values\":null}],\"MatchFields\":null},{\"MatchExpressions\":null,\"MatchFields\":null}]: must have exactly one node selector term"
- change: {/spec/sharedCounters: [{name: '', counters: {}}, {name: B, counters: {A_: {value: '1'}}}, {name: c, counters: {a: {value: '1'}}}, {name: c, counters: {a: {value: '1'}}}], /spec/devices: null}
  errors:
  - "spec.sharedCounters[0].name: Required value"
  - "spec.sharedCounters[0].counters: Required value"
  - "spec.sharedCounters[1].name: Invalid value: \"B\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.sharedCounters[1].counters: Invalid value: \"A_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.sharedCounters[3]: Duplicate value: \"c\""
- change: {/spec/sharedCounters: [{name: c, counters: {a: {value: '1'}}}]}
  errors:
  - "spec: Invalid value: \"\": only one of `sharedCounters` or `devices` is allowed"
- change: {/spec/devices: [{name: a}, {name: a}, {name: B_}, {name: ''}]}
  errors:
  - "spec.devices[2].name: Invalid value: \"B_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.devices[3].name: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.devices[1]: Duplicate value: \"a\""
- change: {/spec/devices/0/attributes: {a: {}}}
  errors:
  - "spec.devices[0].attributes[a]: Invalid value: \"\": exactly one value must be specified"
- change: {/spec/devices/0/attributes: {b: {int: 1, bool: true}}}
  errors:
  - "spec.devices[0].attributes[b]: Invalid value: {\"IntValue\":1,\"BoolValue\":true,\"StringValue\":null,\"VersionValue\":null,\"IntValues\":null,\"BoolValues\":null,\"StringValues\":null,\"VersionValues\":null}: exactly one value must be specified"
- change: {/spec/devices/0/attributes: {c: {string: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}}}
  errors:
  - "spec.devices[0].attributes[c].string: Too long: may not be more than 64 bytes"
- change: {/spec/devices/0/attributes: {d: {version: '1.2'}}}
  errors:
  - "spec.devices[0].attributes[d].version: Invalid value: \"1.2\": must be a string compatible with semver.org spec 2.0.0"
- change: {/spec/devices/0/attributes: {A_/b: {int: 1}}}
  errors:
  - "spec.devices[0].attributes: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/devices/0/attributes: {/x: {int: 1}}}
  errors:
  - "spec.devices[0].attributes: Invalid value: \"\": the domain must not be empty"
- change: {/spec/devices/0/attributes: {a/: {int: 1}}}
  errors:
  - "spec.devices[0].attributes: Invalid value: \"\": the name must not be empty"
- change: {/spec/devices/0/attributes: {a.b/c-d: {int: 1}}}
  errors:
  - "spec.devices[0].attributes: Invalid value: \"c-d\": a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')"
- change: {/spec/devices/0/attributes: {aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: {int: 1}}}
  errors:
  - "spec.devices[0].attributes: Too long: may not be more than 32 bytes"
- change: {/spec/devices/0/attributes: {g: {versions: [1.0.0, x], strings: [qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq]}}}
  errors:
  - "spec.devices[0].attributes[g].strings[0]: Too long: may not be more than 64 bytes"
  - "spec.devices[0].attributes[g].versions[1]: Invalid value: \"x\": must be a string compatible with semver.org spec 2.0.0"
  - "spec.devices[0].attributes[g]: Invalid value: {\"IntValue\":null,\"BoolValue\":null,\"StringValue\":null,\"VersionValue\":null,\"IntValues\":null,\"BoolValues\":null,\"StringValues\":[\"qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq\"],\"VersionValues\":[\"1.0.0\",\"x\"]}: exactly one value must be specified"
- change: {/spec/devices/0/attributes: {h: {int: 1}}}
- change: {/spec/devices/0/attributes: {i: {version: 1.2.3-a.1+b}}}
- change: {/spec/devices/0/attributes: {a: {ints: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48]}}}
  errors:
  - "spec.devices[0]: Invalid value: 49: the total number of attribute values must not exceed 48"
- change: {/spec/devices/0/attributes: {a0: {int: 1}, a1: {int: 1}, a2: {int: 1}, a3: {int: 1}, a4: {int: 1}, a5: {int: 1}, a6: {int: 1}, a7: {int: 1}, a8: {int: 1}, a9: {int: 1}, a10: {int: 1}, a11: {int: 1}, a12: {int: 1}, a13: {int: 1}, a14: {int: 1}, a15: {int: 1}, a16: {int: 1}, a17: {int: 1}, a18: {int: 1}, a19: {int: 1}, a20: {int: 1}, a21: {int: 1}, a22: {int: 1}, a23: {int: 1}, a24: {int: 1}, a25: {int: 1}, a26: {int: 1}, a27: {int: 1}, a28: {int: 1}, a29: {int: 1}, a30: {int: 1}, a31: {int: 1}, a32: {int: 1}}}
  errors:
  - "spec.devices[0]: Invalid value: 33: the total number of attributes and capacities must not exceed 32"
- change: {/spec/devices/0/capacity: {a: {value: '1', requestPolicy: {}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy: Forbidden: allowMultipleAllocations must be true"
- change: {/spec/devices/0/capacity: {a-b: {value: '1'}}}
  errors:
  - "spec.devices[0].capacity: Invalid value: \"a-b\": a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')"
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validValues: ['1', '2', '11', '2'], default: '3'}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy.validValues[3]: Invalid value: \"2\": values must be sorted in ascending order"
  - "spec.devices[0].capacity[a].requestPolicy.validValues[2]: Invalid value: \"11\": option is larger than capacity value: 10"
  - "spec.devices[0].capacity[a].requestPolicy.validValues[3]: Duplicate value: \"2\""
  - "spec.devices[0].capacity[a].requestPolicy.validValues: Invalid value: \"3\": default value is not valid according to the requestPolicy"
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validValues: ['1', '2'], default: '2'}}}}
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validRange: {min: '2', max: '20', step: '9'}, default: '1'}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy.validRange.min: Invalid value: \"1\": default is less than min: 2"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.max: Invalid value: \"20\": max is larger than capacity value: 10"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.step: Invalid value: \"9\": one step 11 is larger than capacity value: 10"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.step: Invalid value: \"1\": value is not a multiple of a given step (9) from (2)"
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: 1Gi, requestPolicy: {validRange: {min: 1Mi, max: 512Mi, step: 1Mi}, default: 2Mi}}}}
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validRange: {min: '12', max: '11'}, default: '13'}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy.validRange.min: Invalid value: \"12\": min is larger than capacity value: 10"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.max: Invalid value: \"12\": min is larger than max: 11"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.max: Invalid value: \"11\": max is larger than capacity value: 10"
  - "spec.devices[0].capacity[a].requestPolicy.validRange.max: Invalid value: \"13\": default is more than max: 11"
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validRange: {min: '2'}, validValues: ['1']}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy: Forbidden: exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at the same time"
- change: {/spec/devices/0/allowMultipleAllocations: true, /spec/devices/0/capacity: {a: {value: '10', requestPolicy: {validRange: {}, default: '1'}}}}
  errors:
  - "spec.devices[0].capacity[a].requestPolicy.validRange.min: Required value: required when validRange is defined"
- change: {/spec/devices/0/taints: [{key: '', value: a b, effect: ''}, {key: a b, effect: x}]}
  errors:
  - "spec.devices[0].taints[0].key: Invalid value: \"\": name part must be non-empty"
  - "spec.devices[0].taints[0].key: Invalid value: \"\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.devices[0].taints[0].value: Invalid value: \"a b\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - "spec.devices[0].taints[0].effect: Required value"
  - "spec.devices[0].taints[1].key: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.devices[0].taints[1].effect: Unsupported value: \"x\": supported values: \"NoExecute\", \"NoSchedule\", \"None\""
- change: {/spec/devices/0/taints: [{key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}]}
  errors:
  - "spec.devices[0].taints: Too many: 17: must have at most 16 items"
- change: {/spec/devices/0/consumesCounters: [{counterSet: '', counters: {}}, {counterSet: A_, counters: {A: {value: '1'}}}]}
  errors:
  - "spec.devices[0].consumesCounters[0].counterSet: Required value"
  - "spec.devices[0].consumesCounters[0].counters: Required value"
  - "spec.devices[0].consumesCounters[1].counterSet: Invalid value: \"A_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.devices[0].consumesCounters[1].counters: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/devices/0/consumesCounters: [{counterSet: c}, {counterSet: c}, {counterSet: c}]}
  errors:
  - "spec.devices[0].consumesCounters: Too many: 3: must have at most 2 items"
- change: {/spec/devices/0/consumesCounters: [{counterSet: c, counters: {a: {value: '1'}}}, {counterSet: c, counters: {a: {value: '1'}}}]}
  errors:
  - "spec.devices[0].consumesCounters[1]: Duplicate value: \"c\""
- change: {/spec/devices/0/nodeName: host}
  errors:
  - "spec.devices[0]: Invalid value: null: `nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
- change: {/spec/nodeName: null, /spec/perDeviceNodeSelection: true}
  errors:
  - "spec.devices[0]: Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
- change: {/spec/nodeName: null, /spec/perDeviceNodeSelection: true, /spec/devices/0/nodeName: '', /spec/devices/-: {name: b, nodeName: host, allNodes: true}, /spec/devices/1/nodeSelector: {nodeSelectorTerms: []}}
  errors:
  - "spec.devices[0].nodeName: Invalid value: \"\": must not be empty"
  - "spec.devices[0]: Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
  - "spec.devices[1].nodeSelector.nodeSelectorTerms: Required value: must have at least one node selector term"
  - "spec.devices[1]: Invalid value: \"{`nodeName`, `nodeSelector`, `allNodes`}\": exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
- change: {/spec/nodeName: null, /spec/perDeviceNodeSelection: true, /spec/devices/0/allNodes: false}
  errors:
  - "spec.devices[0].allNodes: Invalid value: false: must be either unset or set to true"
  - "spec.devices[0]: Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
- change: {/spec/devices/0/bindingConditions: [a, a, a b], /spec/devices/0/bindingFailureConditions: [a, c, c]}
  errors:
  - "spec.devices[0].bindingConditions[2]: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.devices[0].bindingConditions[1]: Duplicate value: \"a\""
  - "spec.devices[0].bindingFailureConditions[0]: Invalid value: \"a\": bindingFailureConditions must not overlap with bindingConditions"
  - "spec.devices[0].bindingFailureConditions[2]: Duplicate value: \"c\""
- change: {/spec/devices/0/bindingConditions: [a]}
  errors:
  - "spec.devices[0].bindingFailureConditions: Invalid value: null: bindingFailureConditions are required to use bindingConditions"
- change: {/spec/devices/0/bindingFailureConditions: [a]}
  errors:
  - "spec.devices[0].bindingConditions: Invalid value: null: bindingConditions are required to use bindingFailureConditions"
- change: {/spec/devices/0/bindingConditions: [a, b, c, d, e]}
  errors:
  - "spec.devices[0].bindingConditions: Too many: 5: must have at most 4 items"
  - "spec.devices[0].bindingFailureConditions: Invalid value: null: bindingFailureConditions are required to use bindingConditions"
update:
- change: {/spec/driver: e, /spec/pool/name: q, /spec/nodeName: m}
  errors:
  - "spec.pool.name: Invalid value: \"q\": field is immutable"
  - "spec.driver: Invalid value: \"e\": field is immutable"
  - "spec.nodeName: Invalid value: \"m\": field is immutable"
- change: {/spec/pool/generation: 3}
- from: {/spec/devices/0/taints: [{key: a b, effect: NoSchedule}]}
  change: {/spec/devices/-: {name: b}}
- from: {/spec/devices/0/taints: [{key: a b, effect: NoSchedule}]}
  change: {/spec/devices/0/taints/0/value: b}
  errors:
  - "spec.devices[0].taints[0].key: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
