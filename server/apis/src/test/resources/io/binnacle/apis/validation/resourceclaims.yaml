# Source of the rules: ValidateResourceClaim, ValidateResourceClaimUpdate and
# ValidateResourceClaimStatusUpdate in pkg/apis/resource/validation of Kubernetes 1.36.
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  spec:
    devices:
      requests:
      - name: a
        exactly: {deviceClassName: c, allocationMode: ExactCount, count: 1}
create:
- change: {}
- change: {/spec/devices/requests/0/name: ''}
  errors:
  - "spec.devices.requests[0].name: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/devices/requests/0/name: A}
  errors:
  - "spec.devices.requests[0].name: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/devices/requests/0/exactly: null}
  errors:
  - "spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is required"
- change: {/spec/devices/requests/0/firstAvailable: [{name: b, deviceClassName: c}]}
  errors:
  - "spec.devices.requests[0]: Invalid value: null: exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set"
- change: {/spec/devices/requests/0: {name: a, firstAvailable: [{name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}]}}
  errors:
  - "spec.devices.requests[0].firstAvailable: Too many: 9: must have at most 8 items"
- change: {/spec/devices/requests/0: {name: a, firstAvailable: [{name: '', deviceClassName: '', allocationMode: x, selectors: [{}], tolerations: [{operator: x, effect: z, key: a b, value: a b}]}, {name: b, deviceClassName: c}, {name: b, deviceClassName: c}]}}
  errors:
  - "spec.devices.requests[0].firstAvailable[0].name: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.devices.requests[0].firstAvailable[0].deviceClassName: Required value"
  - "spec.devices.requests[0].firstAvailable[0].selectors[0].cel: Required value"
  - "spec.devices.requests[0].firstAvailable[0].allocationMode: Unsupported value: \"x\": supported values: \"All\", \"ExactCount\""
  - "spec.devices.requests[0].firstAvailable[0].tolerations[0].key: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.devices.requests[0].firstAvailable[0].tolerations[0].operator: Unsupported value: \"x\": supported values: \"Equal\", \"Exists\""
  - "spec.devices.requests[0].firstAvailable[0].tolerations[0].effect: Unsupported value: \"z\": supported values: \"NoExecute\", \"NoSchedule\", \"None\""
  - "spec.devices.requests[0].firstAvailable[2]: Duplicate value: \"b\""
- change: {/spec/devices/requests/0/exactly/deviceClassName: '', /spec/devices/requests/-: {name: a, exactly: {deviceClassName: A_, allocationMode: All, count: 3}}}
  errors:
  - "spec.devices.requests[0].exactly.deviceClassName: Required value"
  - "spec.devices.requests[1].exactly.deviceClassName: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.devices.requests[1].exactly.count: Invalid value: 3: must not be specified when allocationMode is 'All'"
  - "spec.devices.requests[1]: Duplicate value: \"a\""
- change: {/spec/devices/requests/0/exactly/allocationMode: x}
  errors:
  - "spec.devices.requests[0].exactly.allocationMode: Unsupported value: \"x\": supported values: \"All\", \"ExactCount\""
- change: {/spec/devices/requests/0/exactly/count: -1}
  errors:
  - "spec.devices.requests[0].exactly.count: Invalid value: -1: must be greater than zero"
- change: {/spec/devices/requests/0/exactly/selectors: [{cel: {expression: 'true'}}, {}]}
  errors:
  - "spec.devices.requests[0].exactly.selectors[1].cel: Required value"
- change: {/spec/devices/requests/0/exactly/tolerations: [{operator: Exists, value: a, key: ''}, {operator: Equal, value: a b}, {operator: ''}]}
  errors:
  - "spec.devices.requests[0].exactly.tolerations[0].value: Invalid value: \"a\": must be empty for operator `Exists`"
  - "spec.devices.requests[0].exactly.tolerations[1].value: Invalid value: \"a b\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
- change: {/spec/devices/constraints: [{requests: [a, a, b, a/b, a/b/c, A_], matchAttribute: x}, {requests: [a], distinctAttribute: a.b/c}, {matchAttribute: a.b/c}, {}, {matchAttribute: /x}, {distinctAttribute: A_/x-w}, {matchAttribute: a/}, {matchAttribute: a.b/ccccccccccccccccccccccccccccccccc}]}
  errors:
  - "spec.devices.constraints[0].requests[2]: Invalid value: \"b\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.constraints[0].requests[3]: Invalid value: \"a/b\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.constraints[0].requests[4]: Invalid value: \"a/b/c\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.constraints[0].requests[5]: Invalid value: \"A_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.devices.constraints[0].requests[5]: Invalid value: \"A_\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.constraints[0].requests[1]: Duplicate value: \"a\""
  - "spec.devices.constraints[0].matchAttribute: Invalid value: \"x\": a fully qualified name must be a domain and a name separated by a slash"
  - "spec.devices.constraints[3]: Required value: exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple fields are set"
  - "spec.devices.constraints[4].matchAttribute: Invalid value: \"\": the domain must not be empty"
  - "spec.devices.constraints[5].distinctAttribute: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.devices.constraints[5].distinctAttribute: Invalid value: \"x-w\": a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')"
  - "spec.devices.constraints[6].matchAttribute: Invalid value: \"\": the name must not be empty"
  - "spec.devices.constraints[7].matchAttribute: Too long: may not be more than 32 bytes"
- change: {/spec/devices/constraints: [{requests: [a/b, a/z, b], matchAttribute: a.b/c}], /spec/devices/requests/0: {name: a, firstAvailable: [{name: b, deviceClassName: c}]}}
  errors:
  - "spec.devices.constraints[0].requests[1]: Invalid value: \"a/z\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.constraints[0].requests[2]: Invalid value: \"b\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
- change: {/spec/devices/config: [{requests: [z], opaque: {driver: '', parameters: {a: 1}}}, {}, {opaque: {driver: A_, parameters: null}}, {opaque: {driver: d}}, {opaque: {driver: dddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd}}]}
  errors:
  - "spec.devices.config[0].requests[0]: Invalid value: \"z\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "spec.devices.config[0].opaque.driver: Required value"
  - "spec.devices.config[1].opaque: Required value"
  - "spec.devices.config[2].opaque.driver: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.devices.config[2].opaque.parameters: Required value"
  - "spec.devices.config[3].opaque.parameters: Required value"
  - "spec.devices.config[4].opaque.driver: Too long: may not be more than 63 bytes"
  - "spec.devices.config[4].opaque.parameters: Required value"
- change: {/spec/devices/requests: []}
- change: {/spec/devices/requests: [{name: a0, exactly: {deviceClassName: c}}, {name: a1, exactly: {deviceClassName: c}}, {name: a2, exactly: {deviceClassName: c}}, {name: a3, exactly: {deviceClassName: c}}, {name: a4, exactly: {deviceClassName: c}}, {name: a5, exactly: {deviceClassName: c}}, {name: a6, exactly: {deviceClassName: c}}, {name: a7, exactly: {deviceClassName: c}}, {name: a8, exactly: {deviceClassName: c}}, {name: a9, exactly: {deviceClassName: c}}, {name: a10, exactly: {deviceClassName: c}}, {name: a11, exactly: {deviceClassName: c}}, {name: a12, exactly: {deviceClassName: c}}, {name: a13, exactly: {deviceClassName: c}}, {name: a14, exactly: {deviceClassName: c}}, {name: a15, exactly: {deviceClassName: c}}, {name: a16, exactly: {deviceClassName: c}}, {name: a17, exactly: {deviceClassName: c}}, {name: a18, exactly: {deviceClassName: c}}, {name: a19, exactly: {deviceClassName: c}}, {name: a20, exactly: {deviceClassName: c}}, {name: a21, exactly: {deviceClassName: c}}, {name: a22, exactly: {deviceClassName: c}}, {name: a23, exactly: {deviceClassName: c}}, {name: a24, exactly: {deviceClassName: c}}, {name: a25, exactly: {deviceClassName: c}}, {name: a26, exactly: {deviceClassName: c}}, {name: a27, exactly: {deviceClassName: c}}, {name: a28, exactly: {deviceClassName: c}}, {name: a29, exactly: {deviceClassName: c}}, {name: a30, exactly: {deviceClassName: c}}, {name: a31, exactly: {deviceClassName: c}}, {name: a32, exactly: {deviceClassName: c}}]}
  errors:
  - "spec.devices.requests: Too many: 33: must have at most 32 items"
update:
- change: {/spec/devices/requests/0/name: b}
  errors:
  - "spec: Invalid value: {\"Devices\":{\"Requests\":[{\"Name\":\"b\",\"Exactly\":{\"DeviceClassName\":\"c\",\"Selectors\":null,\"AllocationMode\":\"ExactCount\",\"Count\":1,\"AdminAccess\":null,\"Tolerations\":null,\"Capacity\":null},\"FirstAvailable\":null}],\"Constraints\":null,\"Config\":null}}: field is immutable"
- change: {/metadata/labels: {a: b}}
- change: {/spec/devices/config: [{opaque: {driver: d, parameters: {a: 1}}}], /spec/devices/constraints: [{matchAttribute: a.b/c}], /spec/devices/requests/0: {name: b, firstAvailable: [{name: c, deviceClassName: c, selectors: [{cel: {expression: 'true'}}], tolerations: [{operator: Exists}], capacity: {requests: {a: '1'}}}]}}
  errors:
  - "spec: Invalid value: {\"Devices\":{\"Requests\":[{\"Name\":\"b\",\"Exactly\":null,\"FirstAvailable\":[{\"Name\":\"c\",\"DeviceClassName\":\"c\",\"Selectors\":[{\"CEL\":{\"Expression\":\"true\"}}],\"AllocationMode\":\"ExactCount\",\"Count\":1,\"Tolerations\":[{\"Key\":\"\",\"Operator\":\"Exists\",\"Value\":\"\",\"Effect\":\"\",\"TolerationSeconds\":null}],\"Capacity\":{\"Requests\":{\"a\":\"1\"}}}]}],\"Constraints\":[{\"Requests\":null,\"MatchAttribute\":\"a.b/c\",\"DistinctAttribute\":null}],\"Config\":[{\"Requests\":null,\"Opaque\":{\"Driver\":\"d\",\"Parameters\":{\"a\":1}}}]}}: field is immutable"
status:
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}}}
- change: {/status: {allocation: {devices: {results: [{request: z, driver: '', pool: '', device: '', bindingConditions: [a b], shareID: x}], config: [{source: '', requests: [z]}, {source: x, opaque: {driver: d, parameters: {}}}]}, nodeSelector: {nodeSelectorTerms: []}}}}
  errors:
  - "status.allocation.devices.results[0].request: Invalid value: \"z\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "status.allocation.devices.results[0].driver: Required value"
  - "status.allocation.devices.results[0].pool: Required value"
  - "status.allocation.devices.results[0].device: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "status.allocation.devices.results[0].bindingConditions[0]: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "status.allocation.devices.results[0].bindingFailureConditions: Invalid value: null: bindingFailureConditions are required to use bindingConditions"
  - "status.allocation.devices.results[0].shareID: Invalid value: \"x\": error validating uid: invalid UUID length: 1"
  - "status.allocation.devices.config[0].source: Required value"
  - "status.allocation.devices.config[0].requests[0]: Invalid value: \"z\": must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
  - "status.allocation.devices.config[0].opaque: Required value"
  - "status.allocation.devices.config[1].source: Unsupported value: \"x\": supported values: \"FromClaim\", \"FromClass\""
  - "status.allocation.nodeSelector.nodeSelectorTerms: Required value: must have at least one node selector term"
- change: {/status: {reservedFor: [{resource: '', name: '', uid: ''}, {resource: pods, name: a, uid: '1'}]}}
  errors:
  - "status.reservedFor[0].resource: Required value"
  - "status.reservedFor[0].name: Required value"
  - "status.reservedFor[0].uid: Required value"
  - "status.reservedFor: Forbidden: may not be specified when `allocated` is not set"
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}, reservedFor: [{resource: pods, name: a, uid: '1'}, {resource: pods, name: b, uid: '1'}]}}
  errors:
  - "status.reservedFor[1]: Duplicate value: \"1\""
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}, devices: [{driver: d, pool: p, device: v, conditions: [{type: a b, status: x}, {type: a, status: 'True', reason: '-', lastTransitionTime: '2024-01-01T00:00:00Z', observedGeneration: -1}, {type: a, status: 'True', reason: A, lastTransitionTime: '2024-01-01T00:00:00Z'}], networkData: {ips: [1.2.3.4, 1.2.3.4/24, 1.2.3.4/24, '::0/64'], interfaceName: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, hardwareAddress: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}}, {driver: '', pool: '', device: '', shareID: x}, {driver: d, pool: p, device: v}]}}
  errors:
  - "status.devices[0].conditions[0].type: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "status.devices[0].conditions[0].status: Unsupported value: \"x\": supported values: \"False\", \"True\", \"Unknown\""
  - "status.devices[0].conditions[0].lastTransitionTime: Required value"
  - "status.devices[0].conditions[0].reason: Required value"
  - "status.devices[0].conditions[1].observedGeneration: Invalid value: -1: must be greater than or equal to zero"
  - "status.devices[0].conditions[1].reason: Invalid value: \"-\": a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')"
  - "status.devices[0].conditions[2].type: Duplicate value: \"a\""
  - "status.devices[0].networkData.interfaceName: Too long: may not be more than 256 bytes"
  - "status.devices[0].networkData.hardwareAddress: Too long: may not be more than 128 bytes"
  - "status.devices[0].networkData.ips[0]: Invalid value: \"1.2.3.4\": must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)"
  - "status.devices[0].networkData.ips[3]: Invalid value: \"::0/64\": must be in canonical form (\"::/64\")"
  - "status.devices[0].networkData.ips[2]: Duplicate value: \"1.2.3.4/24\""
  - "status.devices[1].driver: Required value"
  - "status.devices[1].pool: Required value"
  - "status.devices[1].device: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "status.devices[1].shareID: Invalid value: \"x\": error validating uid: invalid UUID length: 1"
  - "status.devices[1]: Invalid value: {\"Driver\":\"\",\"Pool\":\"\",\"Device\":\"\",\"ShareID\":\"x\"}: must be an allocated device in the claim"
  - "status.devices[2]: Duplicate value: {\"Driver\":\"d\",\"Pool\":\"p\",\"Device\":\"v\",\"ShareID\":\"\"}"
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v, shareID: ABCDEFAB-0000-0000-0000-000000000000}, {request: a, driver: d, pool: p, device: v, shareID: '{BCDEFAB-0000-0000-0000-000000000000}a'}, {request: a, driver: d, pool: p, device: v, shareID: zbcdefab-0000-0000-0000-000000000000}]}}}}
  errors:
  - "status.allocation.devices.results[0].shareID: Invalid value: \"ABCDEFAB-0000-0000-0000-000000000000\": uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters"
  - "status.allocation.devices.results[1].shareID: Invalid value: \"{BCDEFAB-0000-0000-0000-000000000000}a\": error validating uid: invalid bracketed UUID format"
  - "status.allocation.devices.results[2].shareID: Invalid value: \"zbcdefab-0000-0000-0000-000000000000\": error validating uid: invalid UUID format"
- from: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}}}
  change: {/status/allocation/devices/results/0/pool: q}
  errors:
  - "status.allocation: Invalid value: {\"Devices\":{\"Results\":[{\"Request\":\"a\",\"Driver\":\"d\",\"Pool\":\"q\",\"Device\":\"v\",\"AdminAccess\":null,\"Tolerations\":null,\"BindingConditions\":null,\"BindingFailureConditions\":null,\"ShareID\":null,\"ConsumedCapacity\":null}],\"Config\":null},\"NodeSelector\":null,\"AllocationTimestamp\":null}: field is immutable"
- from: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}}}
  change: {/status/allocation: null}
- from: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}}}
  change: {/status/allocation/nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}
  errors:
  - "status.allocation: Invalid value: {\"Devices\":{\"Results\":[{\"Request\":\"a\",\"Driver\":\"d\",\"Pool\":\"p\",\"Device\":\"v\",\"AdminAccess\":null,\"Tolerations\":null,\"BindingConditions\":null,\"BindingFailureConditions\":null,\"ShareID\":null,\"ConsumedCapacity\":null}],\"Config\":null},\"NodeSelector\":{\"NodeSelectorTerms\":[{\"MatchExpressions\":[{\"Key\":\"a\",\"Operator\":\"Exists\",\"Values\":null}],\"MatchFields\":null}]},\"AllocationTimestamp\":null}: field is immutable"
- from: {/metadata/deletionTimestamp: '2024-01-01T00:00:00Z', /status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}, reservedFor: [{resource: pods, name: a, uid: '1'}]}}
  change: {/status/reservedFor/-: {resource: pods, name: b, uid: '2'}}
  errors:
  - "status.reservedFor: Forbidden: new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"
- from: {/metadata/deletionTimestamp: '2024-01-01T00:00:00Z', /status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: v}]}}, reservedFor: [{resource: pods, name: a, uid: '1'}]}}
  change: {/status/reservedFor: []}
