shared:
  - &pick !any [0, 1, 2, 3, 4, 5]
  - &healthy
    conditions: [{type: Ready, status: "True"}]
    allocatable: {pods: "20", cpu: "4", memory: 8Gi}
  - &node-a
    do: create
    kind: Node
    with:
      metadata: {name: $NS-a, labels: {rank: "1", disk: ssd, $NS/host: a, $NS/zone: east, topology.kubernetes.io/zone: east}}
      status: *healthy
  - &node-b
    do: create
    kind: Node
    with:
      metadata: {name: $NS-b, labels: {rank: "2", disk: hdd, $NS/host: b, $NS/zone: west, topology.kubernetes.io/zone: west}}
      status: *healthy
  - &node-c
    do: create
    kind: Node
    with:
      metadata: {name: $NS-c, labels: {rank: "3", disk: !maybe [ssd], $NS/host: c, $NS/zone: !maybe [east, north]}}
      spec: {taints: !rarely [[{key: team, value: db, effect: NoSchedule}]]}
      status: *healthy
  - &node-change !any
    - &taint
      do: patch
      kind: Node
      pick: *pick
      with: {spec: {taints: !any [null, [{key: team, value: db, effect: !any [NoSchedule, NoExecute, PreferNoSchedule]}]]}}
    - {do: patch, kind: Node, pick: *pick, with: {spec: {unschedulable: !any [true, false]}}}
    - {do: patch, kind: Node, pick: *pick, with: {metadata: {labels: {disk: !any [ssd, hdd, null]}}}}
    - do: patch
      kind: Node
      pick: *pick
      with: {status: {conditions: [{type: !any [MemoryPressure, DiskPressure], status: !any ["True", "False"]}]}}
    - {do: delete, kind: Node, pick: *pick}
    - *node-c
  - &toleration !any
    - {key: team, operator: Exists}
    - {key: team, value: !any [db, web], effect: !maybe [NoSchedule, NoExecute]}
    - {key: team, operator: Exists, effect: NoExecute, tolerationSeconds: !any [0, 3600]}
    - {operator: Exists}
  - &container {name: main, image: "app:1", resources: !any [&small {requests: {cpu: 100m, memory: 64Mi}}, *small, null]}
  - &selector !any
    - {matchLabels: {app: web}}
    - {matchExpressions: [{key: app, operator: In, values: [web, www]}]}
  - &pod-template
    metadata: {labels: {app: web}, annotations: !rarely [{note: first}]}
    spec:
      containers: [*container]
      tolerations: !rarely [[*toleration]]
      terminationGracePeriodSeconds: !rarely [5]
  - &new-template !any
    - {spec: {containers: [{name: main, image: !any ["app:1", "app:2", "app:3", broken]}]}}
    - {spec: {containers: [{name: main, image: !any ["app:2", broken]}]}}
    - {metadata: {annotations: {note: !any [first, second, null]}}}
  # Pods report that they became ready years ago, so only the last value delays anything.
  - &min-ready !rarely [0, 30, 2000000000]
  - &propagation {propagationPolicy: !maybe [Background, Foreground, Orphan]}
  - &kubelet {do: kubelet}
  - &delete-pod {do: delete, kind: Pod, pick: *pick, with: {gracePeriodSeconds: !rarely [0]}}
  - &probe {do: probe, pick: *pick, with: {ready: !any [true, false, false]}}
  - &relabel-pod {do: patch, kind: Pod, pick: *pick, with: {metadata: {labels: {app: !any [web, other, null]}}}}
  - &pod-change !any [*delete-pod, *delete-pod, *probe, *relabel-pod, {do: exit, pick: *pick, with: {code: !any [0, 1]}}]
  - &bare-pod
    do: create
    kind: Pod
    with:
      metadata: {name: !any [one, two, six], labels: {app: web}}
      spec: {containers: [*container]}
