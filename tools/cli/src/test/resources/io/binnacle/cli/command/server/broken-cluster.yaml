# A cluster with a Deployment that runs out of memory, a Pod that never starts, and a zonal CSI driver.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata:
      name: n1
      uid: node
      creationTimestamp: &time "2024-01-01T00:00:00Z"
      labels: {kubernetes.io/hostname: n1, topology.kubernetes.io/zone: b}
    status:
      allocatable: {cpu: "2", memory: 8Gi, pods: "20"}
      capacity: {cpu: "2", memory: 8Gi, pods: "20"}
      conditions: [{type: Ready, status: "True"}]
      nodeInfo: {kubeletVersion: v1.33.2}
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3, uid: class, creationTimestamp: *time}
    provisioner: ebs.csi.aws.com
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: default, uid: deployment, creationTimestamp: *time}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: &pod {containers: [{name: c, image: "web:1"}]}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: web-1
      namespace: default
      uid: replicaset
      creationTimestamp: *time
      labels: &labels {app: web, pod-template-hash: "1"}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: deployment, controller: true}]
    spec:
      selector: {matchLabels: *labels}
      template: {metadata: {labels: *labels}, spec: *pod}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1-a
      namespace: default
      uid: crashing
      creationTimestamp: *time
      labels: *labels
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: replicaset, controller: true}]
    spec: {nodeName: n1, containers: [{name: c, image: "web:1"}]}
    status:
      phase: Running
      startTime: *time
      containerStatuses:
        - name: c
          containerID: containerd://c
          state: {waiting: {reason: CrashLoopBackOff}}
          lastState: {terminated: {exitCode: 137, reason: OOMKilled}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: stuck, namespace: default, uid: stuck, creationTimestamp: *time}
    spec: {nodeName: n1, containers: [{name: c, image: "stuck:1"}]}
    status:
      phase: Pending
      startTime: *time
      containerStatuses: [{name: c, state: {waiting: {reason: CreateContainerConfigError, message: 'secret "db" not found'}}}]
  - apiVersion: example.com/v1
    kind: WithoutCrd
    metadata: {name: skipped, uid: unknown, creationTimestamp: *time}
