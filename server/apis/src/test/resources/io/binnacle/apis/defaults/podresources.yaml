source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default}
  spec: {containers: [{name: c, image: "nginx:1"}]}
created:
- {sent: {/spec/containers/0/resources: {limits: {cpu: "1"}}}, comes: {/spec/containers/0/resources: {limits: {cpu: "1"}, requests: {cpu: "1"}}, /status/qosClass: Burstable}, source: SetDefaults_Pod}
- {sent: {/spec/containers/0/resources: {limits: {cpu: "1", memory: 1Gi}, requests: {cpu: 500m}}}, comes: {/spec/containers/0/resources/requests: {cpu: 500m, memory: 1Gi}}, source: SetDefaults_Pod}
- {sent: {/spec/containers/0/resources: {limits: {cpu: "1", memory: 1Gi}}}, comes: {/status/qosClass: Guaranteed}, source: pkg/apis/core/helper/qos ComputePodQOS}
- {sent: {/spec/containers/0/resources: {requests: {cpu: "1"}}}, comes: {/spec/containers/0/resources: {requests: {cpu: "1"}}}, source: SetDefaults_Pod}
- {sent: {/spec/initContainers: [{name: i, resources: {limits: {memory: 1Mi}}}]}, comes: {/spec/initContainers/0/resources/requests: {memory: 1Mi}}, source: SetDefaults_Pod}
- {sent: {/spec/ephemeralContainers: [{name: e, resources: {limits: {memory: 1Mi}}}]}, comes: {/spec/ephemeralContainers/0/resources/requests: null}, source: SetDefaults_Pod}
# Nothing finer than thousandths.
- {sent: {/spec/containers/0/resources: {requests: {cpu: 1500u}}}, comes: {/spec/containers/0/resources/requests/cpu: 2m}, source: SetDefaults_ResourceList}
- {sent: {/spec/containers/0/resources: {requests: {cpu: 1n}}}, comes: {/spec/containers/0/resources/requests/cpu: 1m}, source: SetDefaults_ResourceList}
- {sent: {/spec/containers/0/resources: {requests: {memory: "0.0001"}}}, comes: {/spec/containers/0/resources/requests/memory: 1m}, source: SetDefaults_ResourceList}
- {sent: {/spec/containers/0/resources: {requests: {cpu: "2.5"}}}, comes: {/spec/containers/0/resources/requests/cpu: 2500m}, source: SetDefaults_ResourceList}
- {sent: {/spec/containers/0/resources: {limits: {cpu: 1500u}}}, comes: {/spec/containers/0/resources: {limits: {cpu: 2m}, requests: {cpu: 2m}}}, source: SetDefaults_ResourceList}
- {sent: {/spec/overhead: {cpu: 1u}}, comes: {/spec/overhead/cpu: 1m}, source: SetDefaults_ResourceList}
# Canonical amounts.
- {sent: {/spec/containers/0/resources: {requests: {memory: 1024Mi}}}, comes: {/spec/containers/0/resources/requests/memory: 1Gi}, source: apimachinery/pkg/api/resource CanonicalizeBytes}
- {sent: {/spec/containers/0/resources: {requests: {cpu: 1000m}}}, comes: {/spec/containers/0/resources/requests/cpu: "1"}, source: apimachinery/pkg/api/resource CanonicalizeBytes}
- {sent: {/spec/containers/0/resources: {requests: {memory: "1e3"}}}, comes: {/spec/containers/0/resources/requests/memory: "1e3"}, source: apimachinery/pkg/api/resource CanonicalizeBytes}
- {sent: {/spec/containers/0/resources: {requests: {memory: 1}}}, comes: {/spec/containers/0/resources/requests/memory: "1"}, source: apimachinery/pkg/api/resource UnmarshalJSON}
# Pods as a whole.
- {sent: {/spec/resources: {limits: {cpu: "2"}}}, comes: {/spec/resources: {limits: {cpu: "2"}, requests: {cpu: "2"}}}, source: defaultPodRequests}
- {sent: {/spec/resources: {limits: {cpu: "2"}}, /spec/containers/0/resources: {requests: {cpu: "1"}}}, comes: {/spec/resources/requests: {cpu: "1"}}, source: defaultPodRequests}
- {sent: {/spec/resources: {limits: {cpu: "2"}}, /spec/containers/0/resources: {limits: {cpu: 300m}}}, comes: {/spec/resources/requests: {cpu: 300m}}, source: defaultPodRequests}
- {sent: {/spec/resources: {limits: {cpu: "2"}}, /spec/containers/0/resources: {requests: {memory: 1Gi}}}, comes: {/spec/resources/requests: {cpu: "2", memory: 1Gi}}, source: defaultPodRequests}
- {sent: {/spec/resources: {limits: {cpu: "2"}, requests: {cpu: "1"}}}, comes: {/spec/resources/requests: {cpu: "1"}}, source: defaultPodRequests}
- {sent: {/spec/resources: {requests: {cpu: "1"}}, /spec/containers/0/resources: {requests: {memory: 1Gi}}}, comes: {/spec/resources: {requests: {cpu: "1"}}}, source: defaultPodRequests}
- {sent: {/spec/resources: {limits: {cpu: "2"}}, /spec/containers/0/resources: {requests: {example.com/a: "1"}}}, comes: {/spec/resources/requests: {cpu: "2"}}, source: IsSupportedPodLevelResource}
- {sent: {/spec/resources: {limits: {cpu: "4"}}, /spec/containers/-: {name: d, resources: {requests: {cpu: "1"}}}, /spec/containers/0/resources: {requests: {cpu: 500m}}}, comes: {/spec/resources/requests/cpu: 1500m}, source: component-helpers/resource AggregateContainerRequests}
- {sent: {/spec/resources: {limits: {cpu: "4"}}, /spec/containers/0/resources: {requests: {cpu: 500m}}, /spec/initContainers: [{name: i, resources: {requests: {cpu: "3"}}}]}, comes: {/spec/resources/requests/cpu: "3"}, source: component-helpers/resource AggregateContainerRequests}
- {sent: {/spec/resources: {limits: {cpu: "4"}}, /spec/containers/0/resources: {requests: {cpu: 500m}}, /spec/initContainers: [{name: s, restartPolicy: Always, resources: {requests: {cpu: "1"}}}]}, comes: {/spec/resources/requests/cpu: 1500m}, source: component-helpers/resource AggregateContainerRequests}
- {sent: {/spec/resources: {limits: {cpu: "4"}}, /spec/initContainers: [{name: s, restartPolicy: Always, resources: {requests: {cpu: "1"}}}, {name: i, resources: {requests: {cpu: "2"}}}]}, comes: {/spec/resources/requests/cpu: "3"}, source: component-helpers/resource AggregateContainerRequests}
- {sent: {/spec/resources: {limits: {cpu: "1"}}, /spec/containers/0/resources: {limits: {hugepages-2Mi: 4Mi}}}, comes: {/spec/resources: {limits: {cpu: "1", hugepages-2Mi: 4Mi}, requests: {cpu: "1", hugepages-2Mi: 4Mi}}}, source: defaultHugePagePodLimits}
- {sent: {/spec/resources: {limits: {cpu: "1"}, requests: {hugepages-2Mi: 2Mi}}, /spec/containers/0/resources: {limits: {hugepages-2Mi: 4Mi}}}, comes: {/spec/resources/limits: {cpu: "1"}}, source: defaultHugePagePodLimits}
- {sent: {/spec/resources: {}, /spec/containers/0/resources: {limits: {hugepages-2Mi: 4Mi}}}, comes: {/spec/resources: {}}, source: defaultHugePagePodLimits}
- {sent: {/spec/resources: {limits: {cpu: 1u}}}, comes: {/spec/resources: {limits: {cpu: 1m}, requests: {cpu: 1m}}}, source: SetDefaults_ResourceList}
