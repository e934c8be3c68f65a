# Source of the rules: ValidateNode and ValidateNodeUpdate in pkg/apis/core/validation of Kubernetes
# 1.36.
base:
  apiVersion: v1
  kind: Node
  metadata: {name: x}
create:
- change: {/spec/taints: [{key: a, effect: X}]}
  errors: ["metadata.taints[0].effect: Unsupported value: \"X\": supported values: \"NoSchedule\", \"PreferNoSchedule\", \"NoExecute\""]
- change: {/spec/taints: [{key: a, effect: ""}]}
  errors: ["metadata.taints[0].effect: Required value"]
- change: {/spec/taints: [{key: a, effect: NoSchedule}, {key: a, value: b, effect: NoSchedule}]}
  errors: ["metadata.taints[1]: Duplicate value: {\"Key\":\"a\",\"Value\":\"b\",\"Effect\":\"NoSchedule\",\"TimeAdded\":null}: taints must be unique by key and effect pair"]
- change: {/spec/taints: [{key: a, effect: NoSchedule}, {key: a, effect: NoExecute}]}
- change: {/spec/podCIDR: x}
  errors: ["spec.podCIDRs[0]: Invalid value: \"x\": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"]
- change: {/spec/podCIDRs: [10.0.0.0/24, 10.0.1.0/24]}
  errors: ["spec.podCIDRs: Invalid value: [\"10.0.0.0/24\",\"10.0.1.0/24\"]: may specify no more than one CIDR for each IP family"]
- change: {/spec/podCIDRs: [10.0.0.0/24, "fd00::/64"]}
- change: {/spec/podCIDRs: [10.0.0.0/024]}
  errors: ["spec.podCIDRs[0]: Invalid value: \"10.0.0.0/024\": must not have leading 0s in IP or prefix length"]
- change: {/status/capacity: {pods: "-1"}}
  errors:
  - "status.capacity.pods: Invalid value: \"-1\": must be greater than or equal to 0"
  - "status.allocatable.pods: Invalid value: \"-1\": must be greater than or equal to 0"
- change: {/status/allocatable: {a.b/c: 1500m}}
  errors: ["status.allocatable.a.b/c: Invalid value: \"1500m\": must be an integer"]
- change: {/spec/podCIDRs: [10.0.0.0/24, a]}
  errors:
  - "spec.podCIDRs[1]: Invalid value: \"a\": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
  - "spec.podCIDRs: Internal error: invalid PodCIDRs. failed to check with dual stack with error:invalid CIDR[1]: <nil> (invalid CIDR address: a)"
  - "spec.podCIDRs: Invalid value: [\"10.0.0.0/24\",\"a\"]: may specify no more than one CIDR for each IP family"
- change: {/status: {nodeInfo: {swap: {capacity: 0}}}}
  errors: ["metadata.nodeSwapStatus.capacity: Invalid value: 0: must be greater than zero"]
update:
- change: {/spec/podCIDR: 10.0.0.0/24}
- from: {/spec/podCIDRs: [10.0.0.0/24]}
  change: {/spec/podCIDRs: [10.0.1.0/24]}
  errors: ["spec.podCIDRs: Forbidden: node updates may not change podCIDR except from \"\" to valid"]
- from: {/spec/providerID: a}
  change: {/spec/providerID: b}
  errors: ["spec.providerID: Forbidden: node updates may not change providerID except from \"\" to valid"]
- change: {/spec/podCIDR: a}
  errors:
  - "spec.podCIDRs[0]: Invalid value: \"a\": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
- change: {/spec/configSource: {}}
  errors:
  - "spec.configSource: Invalid value: {\"ConfigMap\":null}: exactly one reference subfield must be non-nil"
- change: {/spec/configSource: {configMap: {name: A_, namespace: B_, kubeletConfigKey: .., uid: u, resourceVersion: '1'}}}
  errors:
  - "spec.configSource.configMap.uid: Forbidden: uid must not be set in spec"
  - "spec.configSource.configMap.resourceVersion: Forbidden: resourceVersion must not be set in spec"
  - "spec.configSource.configMap.namespace: Invalid value: \"B_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.configSource.configMap.name: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.configSource.configMap.kubeletConfigKey: Invalid value: \"..\": must not be '..'"
- change: {/spec/configSource: {configMap: {name: '', namespace: '', kubeletConfigKey: ''}}}
  errors:
  - "spec.configSource.configMap.namespace: Required value"
  - "spec.configSource.configMap.name: Required value"
  - "spec.configSource.configMap.kubeletConfigKey: Required value"
- kubernetes: "1.37"
  from: {/spec/providerID: a}
  change: {/spec/providerID: b}
  errors:
  - "spec.providerID: Invalid value: null: field cannot be modified once set"
- kubernetes: "1.37"
  from: {/spec/providerID: a}
  change: {/spec/providerID: null}
  errors:
  - "spec.providerID: Invalid value: null: field cannot be cleared once set"
status:
- change: {/status/addresses: [{type: Hostname, address: a}, {type: Hostname, address: a}]}
  errors: ["status.addresses[1]: Duplicate value: {\"Type\":\"Hostname\",\"Address\":\"a\"}"]
- change: {/status/declaredFeatures: [B, A]}
  errors: ["status.declaredFeatures[1]: Invalid value: \"A\": list must be sorted alphabetically"]
- change: {/status/config: {assigned: {configMap: {name: a, namespace: b, kubeletConfigKey: k}}, active: {}, lastKnownGood: {configMap: {name: a, namespace: b, kubeletConfigKey: k, uid: u, resourceVersion: '1'}}}}
  errors:
  - "status.config.assigned.configMap.uid: Required value"
  - "status.config.assigned.configMap.resourceVersion: Required value"
  - "status.config.active: Invalid value: {\"ConfigMap\":null}: exactly one reference subfield must be non-nil"
