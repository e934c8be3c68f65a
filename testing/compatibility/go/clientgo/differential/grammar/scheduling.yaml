quiet: 400ms
setup:
  - {+: *node-a, with: {status: {allocatable: {pods: !any ["2", "20"], example.com/gpu: !maybe ["1"]}}}}
  - {+: *node-b, with: {status: {allocatable: {cpu: !any ["1", "4"]}}}}
  - !maybe [*node-c]
  - {do: create, kind: PriorityClass, with: {metadata: {name: $NS-high}, value: 100, preemptionPolicy: !rarely [Never]}}
  - &pod
    do: create
    kind: Pod
    with:
      metadata: {name: !any [p1, p2, p3, p4, p5, p6, p7, p8, p9], labels: {app: !any [web, web, db], track: !maybe [new, old]}}
      spec:
        containers:
          - name: main
            image: app
            resources: !maybe
              - {requests: {cpu: &cpu !any [500m, "1", "2", "3", "5"], memory: !maybe [1Gi, 5Gi]}}
              - {limits: {cpu: *cpu, example.com/gpu: !rarely ["1"]}}
            ports: !rarely [[{containerPort: 80, hostPort: 80, hostIP: !maybe [0.0.0.0, 192.0.2.1, 192.0.2.2], protocol: !rarely [UDP]}]]
        initContainers: !rarely [[{name: init, image: app, restartPolicy: !maybe [Always], resources: {requests: {cpu: *cpu}}}]]
        resources: !rarely [{requests: {cpu: *cpu}}]
        priorityClassName: !rarely [$NS-high]
        nodeSelector: !rarely [{disk: ssd}]
        tolerations: !rarely [[*toleration]]
        schedulingGates: !rarely [[{name: example.com/gate}], [], []]
        +: !maybe
          - topologySpreadConstraints:
              - maxSkew: !any [1, 1, 2]
                topologyKey: &topology !any [$NS/zone, $NS/host]
                whenUnsatisfiable: !any [DoNotSchedule, DoNotSchedule, DoNotSchedule, ScheduleAnyway]
                labelSelector: &peers !any [*selector, *selector, {matchLabels: {app: db}}, {}, null]
                minDomains: !rarely [2, 3]
                matchLabelKeys: !rarely [[track]]
                nodeAffinityPolicy: !rarely [Ignore, Honor]
                nodeTaintsPolicy: !rarely [Ignore, Honor]
          - affinity:
              podAffinity: !rarely
                - &terms
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: *topology, labelSelector: *peers, +: !rarely [{matchLabelKeys: [track]}, {mismatchLabelKeys: [track]}]}
              podAntiAffinity: !any [*terms, *terms, null]
          - affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - &term !any
                      - {matchExpressions: [{key: disk, operator: !any [In, NotIn], values: [ssd]}]}
                      - {matchExpressions: [{key: disk, operator: !any [Exists, DoesNotExist]}]}
                      - {matchExpressions: [{key: rank, operator: !any [Gt, Lt], values: ["2"]}]}
                      - {matchFields: [{key: metadata.name, operator: !any [In, NotIn], values: [$NS-b]}]}
                      - {}
                    - !rarely [*term]
  - *pod
  - *pod
changes:
  - *pod
  - *pod
  - *pod
  - *kubelet
  - *pod-change
  - *node-change
  - !any
    - {do: patch, kind: Node, pick: *pick, with: {metadata: {labels: {$NS/zone: !any [east, west, null]}}}}
    - {do: patch, kind: Node, pick: *pick, with: {status: {allocatable: {cpu: !any ["1", "8"]}}}}
    - {do: patch, kind: Pod, pick: *pick, with: {spec: {schedulingGates: null}}}
    - {do: patch, kind: Pod, pick: *pick, with: {spec: {tolerations: [{operator: Exists}]}}}
