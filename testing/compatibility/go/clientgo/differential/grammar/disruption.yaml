quiet: 400ms
setup:
  - *node-a
  - !any
    - do: create
      kind: !any [Deployment, ReplicaSet, StatefulSet]
      with: {metadata: {name: web}, spec: {replicas: !any [1, 2, 3], selector: *selector, template: *pod-template}}
    - do: create
      kind: ReplicationController
      with: {metadata: {name: web}, spec: {replicas: !any [2, 3], selector: !maybe [{app: web}], template: *pod-template}}
    - {do: create, kind: DaemonSet, with: {metadata: {name: web}, spec: {selector: *selector, template: *pod-template}}}
    - *bare-pod
  - *kubelet
  - &budget
    do: create
    kind: PodDisruptionBudget
    with:
      metadata: {name: !any [web, web, web, all]}
      spec:
        selector: !any [*selector, *selector, *selector, {}, null]
        unhealthyPodEvictionPolicy: !maybe [AlwaysAllow, IfHealthyBudget]
        +: !any [{minAvailable: &amount !any [0, 1, 2, 0%, 34%, 50%, 100%]}, {maxUnavailable: *amount}, {maxUnavailable: *amount}, {}]
changes:
  - *kubelet
  - *kubelet
  - *pod-change
  - &evict {do: evict, kind: Pod, pick: *pick}
  - *evict
  - {do: patch, kind: !any [Deployment, ReplicaSet, StatefulSet, ReplicationController], name: web, with: {spec: {replicas: !any [0, 1, 4]}}}
  - do: patch
    kind: PodDisruptionBudget
    pick: *pick
    with: {spec: !any [{minAvailable: *amount, maxUnavailable: null}, {minAvailable: null, maxUnavailable: *amount}]}
  - !any [*budget, *bare-pod, *node-change]
