quiet: 400ms
setup:
  - *node-a
  - &deployment
    do: create
    kind: Deployment
    with:
      metadata: {name: web, annotations: !rarely [{kubernetes.io/change-cause: created, team: web}]}
      spec:
        replicas: !any [null, 0, 2, 3, 4]
        selector: *selector
        template: *pod-template
        minReadySeconds: *min-ready
        progressDeadlineSeconds: !rarely [2147483647, 2100000000]
        revisionHistoryLimit: !rarely [0, 1]
        paused: !rarely [true, false]
        strategy: !maybe
          - {type: Recreate}
          - {type: RollingUpdate}
          - &rolling
            rollingUpdate:
              maxSurge: !maybe [0, 1, 2, 0%, 50%, 100%]
              maxUnavailable: !maybe [0, 1, 2, 10%, 50%, 100%]
          - *rolling
  - *kubelet
changes:
  - *kubelet
  - *kubelet
  - *kubelet
  - *pod-change
  - &roll {do: patch, kind: Deployment, with: {spec: {template: *new-template}}}
  - *roll
  - *roll
  - {do: patch, kind: Deployment, with: {spec: {replicas: !any [0, 1, 2, 3, 5], template: !rarely [*new-template]}}}
  - do: patch
    kind: Deployment
    with: !any
      - {spec: {paused: !any [true, false]}}
      - {spec: {strategy: !any [{type: Recreate, rollingUpdate: null}, {type: RollingUpdate, +: *rolling}]}}
      - {spec: {minReadySeconds: !any [0, 30], revisionHistoryLimit: !maybe [0, 1]}}
      - {metadata: {annotations: {kubernetes.io/change-cause: !any [edited, null]}}}
  - do: patch
    kind: Deployment
    with:
      spec:
        template:
          spec: {containers: [{name: main, resources: {requests: {cpu: !any [100m, "0.1"], memory: !any [64Mi, "67108864"]}}}]}
  - !any
    - {do: delete, kind: !any [Deployment, ReplicaSet], pick: *pick, with: *propagation}
    - {do: patch, kind: ReplicaSet, pick: *pick, with: {metadata: {labels: {app: !any [web, other]}}}}
    - *deployment
    - *node-change
