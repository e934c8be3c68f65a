source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: v1, kind: Node, metadata: {name: x}}
created:
- {sent: {/status: {capacity: {cpu: "1"}}}, comes: {/status/allocatable: {cpu: "1"}}, source: SetDefaults_NodeStatus}
- {sent: {/status: {capacity: {cpu: "1"}, allocatable: {cpu: 500m}}}, comes: {/status/allocatable: {cpu: 500m}}, source: SetDefaults_NodeStatus}
- {sent: {/status: {capacity: {cpu: 1u}}}, comes: {/status/capacity: {cpu: 1m}, /status/allocatable: {cpu: 1m}}, source: SetDefaults_ResourceList}
- {sent: {}, comes: {/spec: {}, /status: {daemonEndpoints: {kubeletEndpoint: {Port: 0}}, nodeInfo: {machineID: "", systemUUID: "", bootID: "", kernelVersion: "", osImage: "", containerRuntimeVersion: "", kubeletVersion: "", kubeProxyVersion: "", operatingSystem: "", architecture: ""}}}, source: the Go type}
- {sent: {/spec: {podCIDR: 10.0.0.0/24}}, comes: {/spec/podCIDRs: [10.0.0.0/24]}, source: conversion.go Convert_v1_NodeSpec_To_core_NodeSpec}
- {sent: {/spec: {podCIDRs: [10.0.0.0/24, "fd00::/64"]}}, comes: {/spec/podCIDR: 10.0.0.0/24}, source: conversion.go Convert_core_NodeSpec_To_v1_NodeSpec}
- {sent: {/spec: {configSource: {configMap: {name: m, namespace: s, kubeletConfigKey: k}}}}, comes: {/spec: {}}, source: pkg/registry/core/node dropDisabledFields}
- {sent: {/status: {config: {error: e}}}, comes: {/status/config: null}, source: pkg/registry/core/node dropDisabledFields}
- {sent: {/spec: {unschedulable: false}}, comes: {/spec: {}}, source: the Go type}
updated:
- {from: {}, sent: {/spec: {configSource: {configMap: {name: m, namespace: s, kubeletConfigKey: k}}}}, comes: {/spec: {}}, source: pkg/registry/core/node dropDisabledFields}
