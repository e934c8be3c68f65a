quiet: 300ms
setup:
  - {do: create, kind: ConfigMap, with: {metadata: {name: one, finalizers: &hold !rarely [[example.com/hold]]}}}
  - {do: create, kind: ConfigMap, with: {metadata: {name: two, finalizers: *hold}}}
  - {do: create, kind: ConfigMap, with: {metadata: {name: six, finalizers: *hold}}}
  - {do: create, kind: PriorityClass, with: {metadata: {name: $NS-top}, value: 1}}
  - do: create
    kind: ReplicaSet
    with: {metadata: {name: web}, spec: {replicas: !any [0, 1, 2], selector: *selector, template: *pod-template}}
  - &own
    do: own
    pick: *pick
    with:
      owner: !any
        - &config-map {kind: ConfigMap, name: !any [one, two, six]}
        - *config-map
        - *config-map
        - {kind: ReplicaSet, name: web}
        - {kind: PriorityClass, name: $NS-top}
      reference:
        blockOwnerDeletion: !maybe [true, true, false]
        controller: !rarely [true, false]
    +: !any
      - {kind: !any [ReplicaSet, Pod]}
      - &dependent
        kind: ConfigMap
        with:
          reference: !rarely [{name: wrong}, {kind: configmap}, {kind: configmap, name: gone, uid: 1-2-3}, {kind: Unknown}]
      - *dependent
  - *own
  - *own
changes:
  - *own
  - &delete {do: delete, kind: !any [ConfigMap, ConfigMap, ConfigMap, ReplicaSet, PriorityClass], pick: *pick, with: *propagation}
  - *delete
  - {do: patch, kind: ConfigMap, pick: *pick, with: {metadata: {$deleteFromPrimitiveList/finalizers: [example.com/hold]}}}
  - !any
    - {do: patch, kind: !any [ConfigMap, Pod], pick: *pick, with: {metadata: {ownerReferences: null}}}
    - {do: create, kind: ConfigMap, with: {metadata: {name: !any [one, two]}}}
    - {do: own, kind: PriorityClass, with: {owner: *config-map}}
    - *bare-pod
