source: pkg/api/pod/util.go of Kubernetes 1.37, unless a row names another file
kubernetes: "1.37"
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default}
  spec: {containers: [{name: c, image: "nginx:1", resources: {limits: {cpu: "1", memory: 1Gi}}}]}
created:
- {sent: {/spec/resources: {requests: {cpu: "1"}}}, comes: {/spec/resources: {limits: {cpu: "1", memory: 1Gi}, requests: {cpu: "1", memory: 1Gi}}, /status/qosClass: Guaranteed}, source: DefaultPodLevelResources}
- {sent: {/spec/resources: {requests: {cpu: "2"}}}, comes: {/spec/resources/limits/cpu: "2"}, source: defaultPodLevelLimits}
- {sent: {/spec/resources: {requests: {cpu: "2"}}, /spec/initContainers: [{name: i, image: i}]}, comes: {/spec/resources: {requests: {cpu: "2", memory: 1Gi}}, /status/qosClass: Burstable}, source: aggregateContainerLimits}
- {gates: {PodLevelResourcesFixDefaulting: false}, sent: {/spec/resources: {requests: {cpu: "1"}}}, comes: {/spec/resources: {requests: {cpu: "1"}}}, source: pkg/apis/core/v1 defaultPodRequests}
- {gates: {PodLevelResourcesFixDefaulting: false}, sent: {/spec/resources: {limits: {cpu: "2"}}}, comes: {/spec/resources: {limits: {cpu: "2"}, requests: {cpu: "1", memory: 1Gi}}}, source: pkg/apis/core/v1 defaultPodRequests}
- {sent: {/spec/resources: {}}, comes: {/spec/resources: {}, /status/qosClass: Guaranteed}, source: pkg/apis/core/helper/qos ComputePodQOS}
- {gates: {PodLevelResourcesFixKubeletQOSClass: false}, sent: {/spec/resources: {}}, comes: {/status/qosClass: BestEffort}, source: pkg/apis/core/helper/qos ComputePodQOS}
- {sent: {/status: {qosClass: BestEffort}}, comes: {/status/qosClass: Guaranteed}, source: pkg/registry/core/pod PrepareForCreate}
updated:
- {from: {/spec/resources: {limits: {cpu: "2"}}}, sent: {/spec/resources: null}, comes: {/spec/resources/limits/cpu: "2"}, source: pkg/registry/core/pod PrepareForUpdate}
