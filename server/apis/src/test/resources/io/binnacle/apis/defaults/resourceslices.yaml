source: pkg/apis/resource/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: x}, spec: {driver: d, nodeName: m, pool: {name: p, generation: 1, resourceSliceCount: 1}, devices: [{name: e}]}}
created:
- {sent: {/spec/devices/0/taints: [{key: k, effect: NoSchedule}]}, comes: {/spec/devices/0/taints/0: {key: k, effect: NoSchedule, timeAdded: "2026-01-02T03:04:05Z"}}, source: SetDefaults_DeviceTaint}
- {sent: {/spec/devices/0/taints: [{key: k, effect: NoSchedule, timeAdded: "2020-01-01T00:00:00Z"}]}, comes: {/spec/devices/0/taints/0/key: k, /spec/devices/0/taints/0/effect: NoSchedule}, source: SetDefaults_DeviceTaint}
- {sent: {/spec/devices/0/nodeAllocatableResourceMappings: {cpu: {}}}, comes: {/spec/devices/0/nodeAllocatableResourceMappings: null}, source: pkg/registry/resource/resourceslice dropDisabledDRANodeAllocatableResourcesFields}
- {sent: {/spec/devices/0/attributes: {a: {strings: [b]}, c: {string: d}}}, comes: {/spec/devices/0/attributes: {a: {}, c: {string: d}}}, source: pkg/registry/resource/resourceslice dropDisableDRAListTypeAttributesFields}
- {sent: {/spec/devices/0/capacity: {a: {value: 1024Mi}}}, comes: {/spec/devices/0/capacity: {a: {value: 1Gi}}}, source: apimachinery/pkg/api/resource}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/resource/resourceslice PrepareForCreate}
- {kubernetes: "1.37", sent: {/spec/partitionTypeAttribute: a/b, /spec/skipNodeOperations: ["*"], /spec/devices: [{name: a, nodeAllocatableResources: {cpu: {}}, consumesCounters: [{counterSet: a, compatibilityGroups: [a]}]}]}, comes: {/spec/partitionTypeAttribute: null, /spec/skipNodeOperations: null, /spec/devices/0: {name: a, consumesCounters: [{counterSet: a}]}}, source: dropDisabledFields}
- {kubernetes: "1.35", sent: {/spec/sharedCounters: [{name: s}], /spec/perDeviceNodeSelection: true, /spec/devices: [{name: e, taints: [{key: k}], consumesCounters: [{counterSet: s}], nodeName: m, allNodes: true, nodeSelector: {}, bindsToNode: true, bindingConditions: [a], bindingFailureConditions: [b], allowMultipleAllocations: true, capacity: {a: {value: "1", requestPolicy: {default: "1"}}}}]}, comes: {/spec/sharedCounters: null, /spec/perDeviceNodeSelection: null, /spec/devices: [{name: e, capacity: {a: {value: "1"}}}]}, source: dropDisabledFields}
updated:
- {from: {}, sent: {/spec/devices/0/taints: [{key: k, effect: NoSchedule}]}, comes: {/spec/devices/0/taints/0/timeAdded: "2026-01-02T03:04:05Z", /metadata/generation: 2}, source: SetDefaults_DeviceTaint}
