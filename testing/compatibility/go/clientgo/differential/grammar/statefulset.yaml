quiet: 400ms
setup:
  - *node-a
  - !maybe [*node-b]
  - &statefulset
    do: create
    kind: StatefulSet
    with:
      metadata: {name: web}
      spec:
        replicas: !any [null, 0, 2, 3, 3]
        serviceName: !maybe [web]
        selector: *selector
        template: *pod-template
        minReadySeconds: *min-ready
        podManagementPolicy: !maybe [Parallel, Parallel, OrderedReady]
        revisionHistoryLimit: !rarely [0, 1]
        ordinals: !rarely [{start: !maybe [1, 5]}]
        updateStrategy: !maybe
          - {type: RollingUpdate}
          - {type: RollingUpdate}
          - {type: OnDelete, rollingUpdate: null}
          - {type: RollingUpdate, rollingUpdate: {partition: !maybe [0, 1, 2, 9]}}
          - {type: RollingUpdate, rollingUpdate: {partition: !rarely [1], maxUnavailable: &budget !any [2, 3, 10%, 70%]}}
        persistentVolumeClaimRetentionPolicy: !maybe
          - &retention {whenDeleted: !maybe [Delete, Delete, Retain], whenScaled: !maybe [Delete, Delete, Retain]}
        volumeClaimTemplates: !rarely
          - - metadata: {name: data, namespace: !maybe [default], labels: !maybe [{tier: data}]}
              spec: {accessModes: [ReadWriteOnce], storageClassName: $NS-fast, resources: {requests: {storage: 1Gi}}}
  - {do: create, kind: StorageClass, with: {metadata: {name: $NS-fast}, provisioner: csi.example.com}}
  - {do: provision}
  - *kubelet
  - *kubelet
  - !maybe [*kubelet]
  - !maybe [&roll {do: patch, kind: StatefulSet, with: {spec: {template: *new-template}}}]
changes:
  - *kubelet
  - *kubelet
  - *kubelet
  - *kubelet
  - *delete-pod
  - *pod-change
  - *roll
  - {do: patch, kind: StatefulSet, with: {spec: {replicas: !any [0, 1, 2, 4]}}}
  - do: patch
    kind: StatefulSet
    with:
      spec: !any
        - {updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: !any [0, 1, 2]}}}
        - {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: *budget}}}
        - {updateStrategy: {type: !any [OnDelete, RollingUpdate], rollingUpdate: null}}
        - {persistentVolumeClaimRetentionPolicy: *retention}
        - {ordinals: {start: !any [0, 1, 2]}}
  - !any
    - {do: provision}
    - {do: delete, kind: !any [StatefulSet, ControllerRevision, PersistentVolumeClaim], pick: *pick, with: *propagation}
    - *statefulset
    - *node-change
