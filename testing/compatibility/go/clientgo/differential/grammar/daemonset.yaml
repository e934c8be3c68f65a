quiet: 400ms
setup:
  - *node-a
  - !maybe [*node-b]
  - !maybe [*node-c]
  - &daemonset
    do: create
    kind: DaemonSet
    with:
      metadata: {name: web}
      spec:
        selector: *selector
        template:
          +: *pod-template
          spec:
            hostNetwork: !rarely [true]
            nodeSelector: !rarely [{disk: ssd}]
            affinity: !rarely
              - nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                      - matchExpressions: [!any [{key: disk, operator: NotIn, values: [hdd]}, {key: disk, operator: Exists}]]
        minReadySeconds: *min-ready
        revisionHistoryLimit: !rarely [0, 1]
        updateStrategy: !maybe
          - {type: RollingUpdate}
          - &strategy !any
            - {type: OnDelete}
            - {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: !any [1, 3, 100%]}}
            - {type: RollingUpdate, rollingUpdate: {maxSurge: !any [1, 3, 100%], maxUnavailable: 0}}
          - *strategy
  - *kubelet
changes:
  - *kubelet
  - *kubelet
  - *kubelet
  - *pod-change
  - *node-change
  - *node-change
  - &roll {do: patch, kind: DaemonSet, with: {spec: {template: *new-template}}}
  - *roll
  - do: patch
    kind: DaemonSet
    with:
      spec: !any
        - {updateStrategy: *strategy}
        - {template: {spec: {nodeSelector: {disk: !any [ssd, hdd, null]}}}}
        - {template: {spec: {tolerations: [*toleration]}}}
  - !any [{do: delete, kind: !any [DaemonSet, ControllerRevision], pick: *pick, with: *propagation}, *daemonset, *bare-pod]
