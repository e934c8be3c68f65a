# The scheduler checks the binding of a pod's volumes once a second.
quiet: 1200ms
setup:
  - *node-a
  - *node-b
  - !any
    - &class
      do: create
      kind: StorageClass
      with:
        metadata: {name: $NS-fast}
        provisioner: !any [csi.example.com, kubernetes.io/no-provisioner]
        volumeBindingMode: !maybe [WaitForFirstConsumer]
        allowedTopologies: !rarely [[{matchLabelExpressions: [{key: $NS/zone, values: [west]}]}]]
    - *class
    - null
  - &volume
    do: create
    kind: PersistentVolume
    with:
      metadata: {name: !any [$NS-one, $NS-two], labels: !maybe [{tier: gold}, {topology.kubernetes.io/zone: west}]}
      spec:
        storageClassName: !any [$NS-fast, $NS-fast, $NS-slow]
        capacity: {storage: !any [1G, 2Gi, 3Gi]}
        accessModes: [ReadWriteOnce]
        +: !rarely [{accessModes: !any [[ReadWriteOnce, ReadWriteMany], [ReadWriteOncePod]]}]
        volumeMode: !rarely [Block, Filesystem, Filesystem]
        persistentVolumeReclaimPolicy: !maybe [Retain, Delete]
        claimRef: !rarely [{namespace: $NS, name: !any [data, logs]}]
        csi: {driver: csi.example.com, volumeHandle: handle}
        nodeAffinity: !rarely [{required: {nodeSelectorTerms: [{matchExpressions: [{key: $NS/zone, operator: In, values: [west]}]}]}}]
  - &claim
    do: create
    kind: PersistentVolumeClaim
    with:
      metadata: {name: !any [data, data, logs]}
      spec: &claim-spec
        storageClassName: $NS-fast
        resources: {requests: {storage: !any [1Gi, 1Gi, 2Gi]}}
        accessModes: [ReadWriteOnce]
        +: !rarely [{accessModes: !any [[ReadWriteMany], [ReadWriteOncePod]]}]
        volumeMode: !rarely [Block, Filesystem, Filesystem]
        volumeName: !rarely [$NS-one]
        selector: !rarely [{matchLabels: {tier: gold}}, {}]
changes:
  - *kubelet
  - {do: provision}
  - !any [*volume, *claim, *class]
  - !any [*volume, *claim]
  - &pod
    do: create
    kind: Pod
    with:
      metadata: {name: !any [one, two]}
      spec:
        containers: [*container]
        volumes:
          - !any
            - {name: data, persistentVolumeClaim: {claimName: !any [data, data, logs]}}
            - {name: data, persistentVolumeClaim: {claimName: data}}
            - {name: scratch, ephemeral: {volumeClaimTemplate: {metadata: !maybe [{labels: {tier: scratch}}], spec: *claim-spec}}}
  - *pod
  - &correction
    do: patch
    kind: PersistentVolume
    pick: *pick
    with: !any
      - {spec: {storageClassName: $NS-fast}}
      - {spec: {capacity: {storage: 4Gi}}}
      - {spec: {storageClassName: $NS-fast, capacity: {storage: 5Gi}}}
      - {spec: {claimRef: null}}
      - {spec: {accessModes: [ReadWriteOnce, ReadWriteMany]}}
      - {spec: {persistentVolumeReclaimPolicy: !any [Retain, Delete]}}
      - {metadata: {labels: {tier: gold}}}
  - *correction
  - {do: delete, kind: !any [Pod, PersistentVolumeClaim, PersistentVolumeClaim, PersistentVolume], pick: *pick}
