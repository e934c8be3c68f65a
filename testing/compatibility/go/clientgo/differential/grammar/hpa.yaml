# HPAs are evaluated twice a second. Every window and period is either 0 or longer than a scenario.
quiet: 1200ms
values:
  - &cpu !any [0m, 10m, 28m, 50m, 80m, 105m, 300m]
  - &load !any ["0", "4", "10", 10500m, "25", "-5"]
  - &total !any ["0", "7", "10", "21", "35", 1k, "-5", "12 30", "-5 30", "30 -5", ""]
  - &size !any [1, 2, 3, 4]
  - &average {type: AverageValue, averageValue: "10"}
  - &total-target !any [*average, {type: Value, value: "10"}]
  - &cpu-target !any
    - {type: Utilization, averageUtilization: !any [50, 100, 150]}
    - {type: AverageValue, averageValue: 50m}
  - &metric !any
    - &cpu-metric {type: Resource, resource: {name: cpu, target: *cpu-target}}
    - *cpu-metric
    - type: Resource
      resource: {name: memory, target: !any [{type: Utilization, averageUtilization: 60}, {type: AverageValue, averageValue: 100Mi}]}
    - {type: ContainerResource, containerResource: {name: cpu, container: !any [main, proxy], target: *cpu-target}}
    - {type: Pods, pods: {metric: {name: load, selector: &series !rarely [{matchLabels: {verb: get}}]}, target: *average}}
    - type: Object
      object:
        describedObject: {apiVersion: v1, kind: Service, name: web}
        metric: {name: requests, selector: *series}
        target: *total-target
    - {type: External, external: {metric: {name: queue, selector: *series}, target: *total-target}}
  - &metrics [*metric, !maybe [*metric]]
  - &rules
    stabilizationWindowSeconds: !any [0, 0, 0, 3600]
    selectPolicy: !maybe [Max, Min, Min, Disabled]
    tolerance: !rarely ["0", "0.5"]
    policies:
      - {type: Pods, value: !any [1, 2, 4], periodSeconds: 1800}
      - !maybe [{type: Percent, value: !any [10, 50, 100], periodSeconds: 1800}]
setup:
  - *node-a
  - do: create
    kind: ConfigMap
    with:
      metadata: {name: metrics}
      data: {cpu.one: *cpu, cpu.two: !maybe [*cpu], load.one: *load, load.two: !maybe [*load], requests: *total, queue: *total}
  - &fleet
    do: create
    kind: Fleet
    with:
      apiVersion: example.com/v1
      kind: Fleet
      metadata: {name: web}
      spec: {replicas: *size, selector: app=web}
      status: {replicas: *size}
  - &pod
    do: create
    kind: Pod
    with:
      # Without a finalizer, an immediate deletion leaves a pod terminating for an instant, which an evaluation sees by chance.
      metadata: {name: one, labels: {app: web}, finalizers: [example.com/hold]}
      spec:
        containers:
          - {name: main, image: app, resources: !any [*small, *small, *small, *small, null]}
          - !rarely [&proxy {name: proxy, image: app, resources: *small}]
        initContainers: !rarely [[{+: *proxy, restartPolicy: !maybe [Always]}]]
        resources: !rarely [{requests: {cpu: 400m}}]
  - {+: *pod, with: {metadata: {name: two}}}
  - *kubelet
  - &hpa
    do: create
    kind: HorizontalPodAutoscaler
    with:
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: example.com/v1, kind: Fleet, name: web}
        minReplicas: !maybe [1, 2]
        maxReplicas: !any [3, 5]
        metrics: *metrics
        behavior: !maybe [{scaleUp: *rules, scaleDown: *rules}]
changes:
  - &measure
    do: patch
    kind: ConfigMap
    name: metrics
    with:
      data: !any
        - {cpu.one: *cpu, cpu.two: !any [*cpu, *cpu, null], cpu.six: !rarely [*cpu]}
        - {load.one: !any [*load, *load, null], load.two: *load}
        - {requests: *total}
        - {queue: *total}
  - *measure
  - *measure
  - !any [*kubelet, {+: *pod, with: {metadata: {name: six}}}]
  - *pod-change
  - !any [*measure, {do: purge, kind: Pod, pick: *pick, with: {gracePeriodSeconds: 0}}]
  - do: patch
    kind: Fleet
    with: !any
      - {spec: {replicas: !any [0, 1, 3, 7]}}
      - {status: {replicas: *size}}
      - {spec: {selector: !any [app=web, app=web, app=other, ""]}}
  - do: patch
    kind: HorizontalPodAutoscaler
    with: {spec: !any [{metrics: *metrics}, {metrics: *metrics}, {minReplicas: !any [1, 3]}, {maxReplicas: !any [3, 4, 5]}]}
  - !any [*measure, *measure, {do: delete, kind: !any [Fleet, HorizontalPodAutoscaler]}, *fleet, *hpa]
