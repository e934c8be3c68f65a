# Requests that are sent one after the other to a server with every admission plugin that is off by default but AlwaysDeny,
# with the answers of kube-apiserver 1.36.3. testing/compatibility/README.md tells how they are recorded. `see` has JSON pointers to values
# of the response that belong to the answer.

# NamespaceAutoProvision

- what: a dry run does not create the namespace
  send: POST /api/v1/namespaces/team/configmaps?dryRun=All
  body: {metadata: {name: a}}
  answer: {"code": 404, "reason": "NotFound", "message": "namespaces \"team\" not found", "details": {"name": "team", "kind": "namespaces"}}

- what: the first object of a namespace creates it
  send: POST /api/v1/namespaces/team/configmaps
  body: {metadata: {name: a}}
  answer: {"code": 201}

- what: the namespace that was created
  send: GET /api/v1/namespaces/team
  see: [/status/phase, /metadata/labels]
  answer: {"code": 200, "values": {"/status/phase": "Active", "/metadata/labels": {"kubernetes.io/metadata.name": "team"}}}

- what: a name that no namespace can have
  send: POST /api/v1/namespaces/a.b/configmaps
  body: {metadata: {name: a}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"a\" is forbidden: Namespace \"a.b\" is invalid: metadata.name: Invalid value: \"a.b\": must not contain dots", "details": {"name": "a", "kind": "configmaps"}}

# AlwaysPullImages

- what: images of all containers and volumes are always pulled
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: pulled}, spec: {containers: [{name: a, image: 'a:1', imagePullPolicy: IfNotPresent}], initContainers: [{name: b, image: 'b:1', imagePullPolicy: Never}], volumes: [{name: c, image: {reference: 'c:1', pullPolicy: IfNotPresent}}, {name: d, emptyDir: {}}]}}
  see: [/spec/containers/0/imagePullPolicy, /spec/initContainers/0/imagePullPolicy, /spec/volumes/0/image, /spec/volumes/1]
  answer: {"code": 201, "values": {"/spec/containers/0/imagePullPolicy": "Always", "/spec/initContainers/0/imagePullPolicy": "Always", "/spec/volumes/0/image": {"reference": "c:1", "pullPolicy": "Always"}, "/spec/volumes/1": {"name": "d", "emptyDir": {}}}}

- what: an update with a new image
  send: PATCH /api/v1/namespaces/team/pods/pulled
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, image: 'a:2'}]}}
  see: [/spec/containers/0/image, /spec/containers/0/imagePullPolicy]
  answer: {"code": 200, "values": {"/spec/containers/0/image": "a:2", "/spec/containers/0/imagePullPolicy": "Always"}}

- what: an update with an image that the webhook of ImagePolicyWebhook denies
  send: PATCH /api/v1/namespaces/team/pods/pulled
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, image: 'denied:2'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"pulled\" is forbidden: image policy webhook backend denied one or more images: this image is denied", "details": {"name": "pulled", "kind": "pods"}}

- what: ephemeral containers keep their policy
  send: PATCH /api/v1/namespaces/team/pods/pulled/ephemeralcontainers
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {ephemeralContainers: [{name: debugger, image: 'e:1', imagePullPolicy: IfNotPresent}]}}
  see: [/spec/ephemeralContainers/0/imagePullPolicy]
  answer: {"code": 200, "values": {"/spec/ephemeralContainers/0/imagePullPolicy": "IfNotPresent"}}

# LimitPodHardAntiAffinityTopology

- what: required anti-affinity by another key than the host name
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: apart}, spec: {containers: [{name: a, image: a}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {}}, {topologyKey: topology.kubernetes.io/zone, labelSelector: {}}]}}}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"apart\" is forbidden: affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey topology.kubernetes.io/zone but only key kubernetes.io/hostname is allowed", "details": {"name": "apart", "kind": "pods"}}

- what: the same in a pod with a generated name
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {generateName: a-}, spec: {containers: [{name: a, image: a}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {}}]}}}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"a-xxxxx\" is forbidden: affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey zone but only key kubernetes.io/hostname is allowed", "details": {"name": "a-xxxxx", "kind": "pods"}}

- what: required anti-affinity by host name
  send: POST /api/v1/namespaces/team/pods?dryRun=All
  body: {metadata: {name: apart}, spec: {containers: [{name: a, image: a}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {}}]}}}}
  answer: {"code": 201}

- what: preferred anti-affinity and required affinity by zone
  send: POST /api/v1/namespaces/team/pods?dryRun=All
  body: {metadata: {name: apart}, spec: {containers: [{name: a, image: a}], affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {}}]}, podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {}}}]}}}}
  answer: {"code": 201}

# ExtendedResourceToleration

- what: tolerations for the extended resources of containers
  send: POST /api/v1/namespaces/team/pods?dryRun=All
  body: {metadata: {name: gpu}, spec: {containers: [{name: a, image: a, resources: {limits: {cpu: 1, example.com/gpu: 1, example.com/fpga: 1}}}], initContainers: [{name: b, image: b, resources: {limits: {example.com/asic: 1, example.com/gpu: 1, hugepages-2Mi: 2Mi, memory: 1Gi}}}]}}
  see: [/spec/tolerations]
  answer: {"code": 201, "values": {"/spec/tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "example.com/asic", "operator": "Exists", "effect": "NoSchedule"}, {"key": "example.com/fpga", "operator": "Exists", "effect": "NoSchedule"}, {"key": "example.com/gpu", "operator": "Exists", "effect": "NoSchedule"}]}}

- what: a toleration that the pod has, and one with another effect
  send: POST /api/v1/namespaces/team/pods?dryRun=All
  body: {metadata: {name: gpu}, spec: {tolerations: [{key: example.com/gpu, operator: Exists, effect: NoSchedule}, {key: example.com/fpga, operator: Exists, effect: PreferNoSchedule}], containers: [{name: a, image: a, resources: {limits: {example.com/gpu: 1, example.com/fpga: 1}}}]}}
  see: [/spec/tolerations]
  answer: {"code": 201, "values": {"/spec/tolerations": [{"key": "example.com/gpu", "operator": "Exists", "effect": "NoSchedule"}, {"key": "example.com/fpga", "operator": "Exists", "effect": "PreferNoSchedule"}, {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "example.com/fpga", "operator": "Exists", "effect": "NoSchedule"}]}}

- what: a toleration for everything
  send: POST /api/v1/namespaces/team/pods?dryRun=All
  body: {metadata: {name: gpu}, spec: {tolerations: [{operator: Exists}], containers: [{name: a, image: a, resources: {limits: {example.com/gpu: 1}}}]}}
  see: [/spec/tolerations]
  answer: {"code": 201, "values": {"/spec/tolerations": [{"operator": "Exists"}, {"key": "example.com/gpu", "operator": "Exists", "effect": "NoSchedule"}]}}

# ImagePolicyWebhook

- what: an image that the webhook denies with a reason
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: denied}, spec: {containers: [{name: a, image: a}], initContainers: [{name: b, image: 'denied:1'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"denied\" is forbidden: image policy webhook backend denied one or more images: this image is denied", "details": {"name": "denied", "kind": "pods"}}

- what: an image that the webhook denies without a reason
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: denied}, spec: {containers: [{name: a, image: 'silent:1'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"denied\" is forbidden: one or more images rejected by webhook backend", "details": {"name": "denied", "kind": "pods"}}

- what: a webhook that answers with an error
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: denied}, spec: {containers: [{name: a, image: 'missing:1'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"denied\" is forbidden: the server could not find the requested resource", "details": {"name": "denied", "kind": "pods"}}

- what: the webhook gets annotations of image policies
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: echoed, annotations: {a: b, x.image-policy.k8s.io/ticket: '1'}}, spec: {containers: [{name: a, image: 'echo:1'}, {name: b, image: 'b:1'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"echoed\" is forbidden: image policy webhook backend denied one or more images: imagepolicy.k8s.io/v1alpha1 ImageReview team echo:1 b:1 x.image-policy.k8s.io/ticket=1", "details": {"name": "echoed", "kind": "pods"}}

- what: an ephemeral container whose image is denied
  send: PATCH /api/v1/namespaces/team/pods/pulled/ephemeralcontainers
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {ephemeralContainers: [{name: second, image: 'echo:2'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"pulled\" is forbidden: image policy webhook backend denied one or more images: imagepolicy.k8s.io/v1alpha1 ImageReview team echo:2 e:1", "details": {"name": "pulled", "kind": "pods"}}

# DenyServiceExternalIPs

- what: a service with external addresses
  send: POST /api/v1/namespaces/team/services
  body: {metadata: {name: web}, spec: {ports: [{port: 80}], externalIPs: [192.0.2.1]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "services \"web\" is forbidden: Use of external IPs is denied by admission control", "details": {"name": "web", "kind": "services"}, "warnings": ["spec.externalIPs is deprecated and may no longer be implemented in some clusters"]}

- what: a service without
  send: POST /api/v1/namespaces/team/services
  body: {metadata: {name: web}, spec: {ports: [{port: 80}]}}
  answer: {"code": 201}

- what: an external address is added
  send: PATCH /api/v1/namespaces/team/services/web
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {externalIPs: [192.0.2.1]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "services \"web\" is forbidden: Use of external IPs is denied by admission control", "details": {"name": "web", "kind": "services"}, "warnings": ["spec.externalIPs is deprecated and may no longer be implemented in some clusters"]}

# OwnerReferencesPermissionEnforcement

- what: a role that may write config maps, but not delete them
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles
  body: {metadata: {name: writer}, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get, create, update, patch]}, {apiGroups: [apps], resources: [deployments/finalizers], resourceNames: [mine], verbs: [update]}]}
  answer: {"code": 201}

- what: a user with this role
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterrolebindings
  body: {metadata: {name: writer}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: writer}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: writer}]}
  answer: {"code": 201}

- what: a new object may have any owner that it does not block
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: owned, ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: '1'}]}}
  answer: {"code": 201}

- what: an owner whose finalizers the user may not set
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: blocking, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: other, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"blocking\" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on: , <nil>", "details": {"name": "blocking", "kind": "configmaps"}}

- what: an owner whose finalizers the user may set
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: blocking, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: mine, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 201}

- what: a cluster-scoped owner
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: blocking2, ownerReferences: [{apiVersion: v1, kind: Node, name: a, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"blocking2\" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on: , <nil>", "details": {"name": "blocking2", "kind": "configmaps"}}

- what: an owner of a kind that does not exist
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: blocking2, ownerReferences: [{apiVersion: example.com/v1, kind: Gate, name: a, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"blocking2\" is forbidden: cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion example.com/v1 Kind Gate: no matches for kind \"Gate\" in version \"example.com/v1\"", "details": {"name": "blocking2", "kind": "configmaps"}}

- what: an owner of a version that does not exist
  send: POST /api/v1/namespaces/team/configmaps
  as: writer
  body: {metadata: {name: blocking2, ownerReferences: [{apiVersion: apps/v7, kind: Deployment, name: mine, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"blocking2\" is forbidden: cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion apps/v7 Kind Deployment: no matches for kind \"Deployment\" in version \"apps/v7\"", "details": {"name": "blocking2", "kind": "configmaps"}}

- what: an administrator may set any owner
  send: POST /api/v1/namespaces/team/configmaps
  body: {metadata: {name: free, ownerReferences: [{apiVersion: example.com/v1, kind: Gate, name: a, uid: '1', blockOwnerDeletion: true}]}}
  answer: {"code": 201}

- what: an owner is added to an object that the user may not delete
  send: PATCH /api/v1/namespaces/team/configmaps/a
  as: writer
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: '1'}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"a\" is forbidden: cannot set an ownerRef on a resource you can't delete: , <nil>", "details": {"name": "a", "kind": "configmaps"}}

- what: an owner is removed from an object that the user may not delete
  send: PATCH /api/v1/namespaces/team/configmaps/owned
  as: writer
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {ownerReferences: null}}
  answer: {"code": 403, "reason": "Forbidden", "message": "configmaps \"owned\" is forbidden: cannot set an ownerRef on a resource you can't delete: , <nil>", "details": {"name": "owned", "kind": "configmaps"}}

- what: the owners stay as they are
  send: PATCH /api/v1/namespaces/team/configmaps/blocking
  as: writer
  with: {Content-Type: application/merge-patch+json}
  body: {data: {a: b}}
  answer: {"code": 200}

# EventRateLimit

- what: the first event of a namespace
  send: POST /api/v1/namespaces/team/events
  body: {metadata: {name: first}, involvedObject: {kind: Pod, namespace: team, name: a}, source: {component: tester}}
  answer: {"code": 201}

- what: the second event within a second
  send: POST /api/v1/namespaces/team/events
  body: {metadata: {name: second}, involvedObject: {kind: Pod, namespace: team, name: a}, source: {component: tester}}
  answer: {"code": 429, "reason": "TooManyRequests", "message": "Too many requests: [limit reached on type Namespace for key team, limit reached on type SourceAndObject for key testerPodteama]"}

- what: a dry run is not limited
  send: POST /api/v1/namespaces/team/events?dryRun=All
  body: {metadata: {name: second}, involvedObject: {kind: Pod, namespace: team, name: a}, source: {component: tester}}
  answer: {"code": 201}

- what: events of the group events.k8s.io are not limited
  send: POST /apis/events.k8s.io/v1/namespaces/team/events
  body: {metadata: {name: third}, regarding: {kind: Pod, namespace: team, name: a}, reportingController: example.com/a, reportingInstance: a, eventTime: '2026-01-01T00:00:00.000000Z', action: a, reason: a, type: Normal}
  answer: {"code": 201}

# PodTopologyLabels, NodeDeclaredFeatureValidator and PodResizeValidator, which are on by default

- what: a node in a zone
  send: POST /api/v1/nodes
  body: {metadata: {name: zoned, labels: {topology.kubernetes.io/zone: a, topology.kubernetes.io/region: b, topology.kubernetes.io/rack: c, kubernetes.io/os: linux}}}
  answer: {"code": 201}

- what: its capacity
  send: PATCH /api/v1/nodes/zoned/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {capacity: {cpu: '2', memory: 1Gi}, allocatable: {cpu: '2', memory: 1Gi}}}
  answer: {"code": 200}

- what: a node with Windows
  send: POST /api/v1/nodes
  body: {metadata: {name: windows, labels: {kubernetes.io/os: windows}}}
  answer: {"code": 201}

- what: a pod is created on a node
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: created, labels: {topology.kubernetes.io/zone: other}}, spec: {nodeName: zoned, containers: [{name: a, image: a, resources: {requests: {cpu: 1, memory: 1Mi}}}], initContainers: [{name: b, image: a, resources: {requests: {cpu: 1}}}]}}
  see: [/metadata/labels]
  answer: {"code": 201, "values": {"/metadata/labels": {"topology.kubernetes.io/region": "b", "topology.kubernetes.io/zone": "a"}}}

- what: a pod without a node
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: bound}, spec: {containers: [{name: a, image: a, resources: {requests: {cpu: 1, memory: 1Mi}}}]}}
  see: [/metadata/labels]
  answer: {"code": 201, "values": {"/metadata/labels": null}}

- what: it is bound
  send: POST /api/v1/namespaces/team/pods/bound/binding
  body: {metadata: {name: bound}, target: {kind: Node, name: zoned}}
  answer: {"code": 201}

- what: what it is labelled with
  send: GET /api/v1/namespaces/team/pods/bound
  see: [/metadata/labels, /spec/nodeName]
  answer: {"code": 200, "values": {"/metadata/labels": {"topology.kubernetes.io/region": "b", "topology.kubernetes.io/zone": "a"}, "/spec/nodeName": "zoned"}}

- what: a pod on a node that does not exist
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: lost}, spec: {nodeName: missing, containers: [{name: a, image: a, resources: {requests: {cpu: 1}}}]}}
  see: [/metadata/labels]
  answer: {"code": 201, "values": {"/metadata/labels": null}}

- what: a pod on the node with Windows
  send: POST /api/v1/namespaces/team/pods
  body: {metadata: {name: windows}, spec: {nodeName: windows, containers: [{name: a, image: a, resources: {requests: {cpu: 1}}}]}}
  answer: {"code": 201}

- what: more than the node has
  send: PATCH /api/v1/namespaces/team/pods/bound/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, resources: {requests: {cpu: 3, memory: 2Gi}}}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"bound\" is forbidden: node didn't have enough allocatable resources: cpu, requested: 3000, allocatable: 2000; memory, requested: 2147483648, allocatable: 1073741824", "details": {"name": "bound", "kind": "pods", "causes": [{"reason": "NodeCapacity"}]}}

- what: as much as the node has
  send: PATCH /api/v1/namespaces/team/pods/bound/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, resources: {requests: {cpu: 2, memory: 2Mi}}}]}}
  see: [/spec/containers/0/resources]
  answer: {"code": 200, "values": {"/spec/containers/0/resources": {"requests": {"cpu": "2", "memory": "2Mi"}}}}

- what: a resize with another container
  send: PATCH /api/v1/namespaces/team/pods/bound/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: b, image: b}]}}
  answer: {"code": 422, "reason": "Invalid", "message": "Pod \"bound\" is invalid: spec.containers: Forbidden: containers may not be added or removed on resize", "details": {"name": "bound", "kind": "Pod", "causes": [{"reason": "FieldValueForbidden", "message": "Forbidden: containers may not be added or removed on resize", "field": "spec.containers"}]}}

- what: a resize that renames the container
  send: PATCH /api/v1/namespaces/team/pods/bound/resize
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {containers: [{name: b, image: a, resources: {requests: {cpu: 2, memory: 2Mi}}}]}}
  answer: {"code": 422, "reason": "Invalid", "message": "Pod \"bound\" is invalid: spec.containers[0].name: Forbidden: containers may not be renamed or reordered on resize", "details": {"name": "bound", "kind": "Pod", "causes": [{"reason": "FieldValueForbidden", "message": "Forbidden: containers may not be renamed or reordered on resize", "field": "spec.containers[0].name"}]}}

- what: a resize changes nothing else
  send: PATCH /api/v1/namespaces/team/pods/bound/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {metadata: {labels: {a: b}}, spec: {activeDeadlineSeconds: 5, containers: [{name: a, image: b}]}}
  see: [/metadata/labels, /metadata/generation, /spec/activeDeadlineSeconds, /spec/containers/0/image]
  answer: {"code": 200, "values": {"/metadata/labels": {"topology.kubernetes.io/region": "b", "topology.kubernetes.io/zone": "a"}, "/metadata/generation": 2, "/spec/activeDeadlineSeconds": null, "/spec/containers/0/image": "a"}}

- what: a resize on Windows
  send: PATCH /api/v1/namespaces/team/pods/windows/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, resources: {requests: {cpu: 2}}}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"windows\" is forbidden: pod resize is only supported on linux nodes, node \"windows\" is \"windows\"", "details": {"name": "windows", "kind": "pods", "causes": [{"reason": "UnsupportedPlatform"}]}}

- what: a resize on a node that does not exist
  send: PATCH /api/v1/namespaces/team/pods/lost/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: a, resources: {requests: {cpu: 2}}}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"lost\" is forbidden: node \"missing\" not found", "details": {"name": "lost", "kind": "pods"}}

- what: an init container is resized on a node that has not declared this feature
  send: PATCH /api/v1/namespaces/team/pods/created/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {initContainers: [{name: b, resources: {requests: {cpu: 2}}}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"created\" is forbidden: pod update requires features InPlacePodVerticalScalingInitContainers which are not available on node \"zoned\"", "details": {"name": "created", "kind": "pods"}}

- what: resources at pod level are resized too
  send: PATCH /api/v1/namespaces/team/pods/created/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {resources: {requests: {cpu: 2}}, initContainers: [{name: b, resources: {requests: {cpu: 2}}}]}}
  answer: {"code": 403, "reason": "Forbidden", "message": "pods \"created\" is forbidden: pod update requires features InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers which are not available on node \"zoned\"", "details": {"name": "created", "kind": "pods"}}

- what: the node declares these features
  send: PATCH /api/v1/nodes/zoned/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {declaredFeatures: [InPlacePodLevelResourcesVerticalScaling, InPlacePodVerticalScalingInitContainers]}}
  answer: {"code": 200}

- what: an init container is resized on a node that has declared this feature
  send: PATCH /api/v1/namespaces/team/pods/created/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {initContainers: [{name: b, resources: {requests: {cpu: 2}}}]}}
  see: [/spec/initContainers/0/resources]
  answer: {"code": 200, "values": {"/spec/initContainers/0/resources": {"requests": {"cpu": "2"}}}}

- what: resources at pod level on a node that has declared this feature
  send: PATCH /api/v1/namespaces/team/pods/created/resize
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {resources: {requests: {cpu: 2}}}}
  see: [/spec/resources]
  answer: {"code": 200, "values": {"/spec/resources": {"requests": {"cpu": "2"}}}}
