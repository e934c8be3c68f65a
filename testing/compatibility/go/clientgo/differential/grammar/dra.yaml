# Nothing here makes the scheduler report an error, because it retries after up to ten seconds.
quiet: 600ms
values:
  - &driver $NS.example.com
  - &device-taints [{key: hot, effect: !any [NoSchedule, NoExecute, None]}]
  - &device
    attributes: {numa: {int: !any [0, 1]}, model: {string: !any [small, large]}}
    capacity: {memory: {value: !any [4Gi, 8Gi]}}
    taints: !rarely [*device-taints]
    +: !rarely
      - allowMultipleAllocations: true
        capacity: {memory: {value: 8Gi, requestPolicy: !maybe [{default: 2Gi, validRange: {min: 1Gi, step: !maybe [1Gi]}}]}}
  - &devices [{name: d0, +: *device}, !maybe [{name: d1, +: *device}], !maybe [{name: d2, +: *device}]]
  - &request
    deviceClassName: !any [$NS-gpu, $NS-gpu, $NS-gpu, $NS-large]
    selectors: !rarely [[{cel: {expression: 'device.attributes["$NS.example.com"].numa == 1'}}]]
    count: !rarely [2, 3]
    capacity: !rarely [{requests: {memory: !any [1500Mi, 4Gi, 6Gi]}}]
    tolerations: !rarely [[{key: hot, operator: Exists, effect: !maybe [NoSchedule, NoExecute]}]]
  - &claim-spec
    devices: !any
      - &one-request {requests: [{name: gpu, exactly: *request}], config: &config !rarely [[{opaque: {driver: *driver, parameters: {a: 1}}}]]}
      - *one-request
      - {requests: [{name: gpu, exactly: {+: *request, allocationMode: All, count: null}}]}
      - {requests: [{name: gpu, firstAvailable: [{name: first, +: *request}, {name: second, +: *request}]}], config: *config}
      - requests: [{name: gpu, exactly: *request}, {name: other, exactly: *request}]
        constraints: !maybe [[{matchAttribute: $NS.example.com/numa}]]
      # Before 1.37, kube-scheduler does not compare all devices of one request.
      - requests: [{name: gpu, exactly: {+: *request, count: 1}}, {name: other, exactly: {+: *request, count: 1}}]
        constraints: [{distinctAttribute: $NS.example.com/model}]
  - &partition {+: *device, consumesCounters: [{counterSet: card, counters: {slots: {value: !any ["1", "2"]}}}]}
  - &partitioned {driver: *driver, nodeName: $NS-b, pool: {name: parts, generation: 1, resourceSliceCount: 2}}
setup:
  - *node-a
  - *node-b
  - do: create
    kind: DeviceClass
    with:
      metadata: {name: $NS-gpu}
      spec:
        selectors: [&own {cel: {expression: 'device.driver == "$NS.example.com"'}}]
        config: *config
        extendedResourceName: $NS.example.com/gpu
  - !maybe
    - &large
      do: create
      kind: DeviceClass
      with:
        metadata: {name: $NS-large}
        spec: {selectors: [*own, {cel: {expression: 'device.attributes["$NS.example.com"].model == "large"'}}]}
  - do: create
    kind: ResourceSlice
    with: {metadata: {name: $NS-counters}, spec: {+: *partitioned, sharedCounters: [{name: card, counters: {slots: {value: "2"}}}]}}
  - do: create
    kind: ResourceSlice
    with: {metadata: {name: $NS-parts}, spec: {+: *partitioned, devices: [{name: p0, +: *partition}, {name: p1, +: *partition}]}}
  - &slice
    do: create
    kind: ResourceSlice
    with:
      metadata: {name: $NS-local}
      spec: {driver: *driver, nodeName: $NS-a, pool: {name: local, generation: 1, resourceSliceCount: 1}, devices: *devices}
  - &claim {do: create, kind: ResourceClaim, with: {metadata: {name: shared}, spec: *claim-spec}}
  - &template
    do: create
    kind: ResourceClaimTemplate
    with: {metadata: {name: gpu}, spec: {metadata: !maybe [{labels: {tier: gold}}], spec: *claim-spec}}
  - &pod
    do: create
    kind: Pod
    with:
      +: !any
        - &sharing
          metadata: {name: !any [one, two, few]}
          spec:
            +: &pod-spec {containers: [*container], nodeSelector: !rarely [{disk: !any [ssd, hdd]}]}
            resourceClaims: !any
              - [&existing {name: common, resourceClaimName: shared}]
              - [*existing]
              - [*existing, &generated {name: own, resourceClaimTemplateName: gpu}]
        - *sharing
        - *sharing
        - metadata: {name: &unshared !any [six, ten]}
          spec: {+: *pod-spec, resourceClaims: [*generated]}
        - metadata: {name: *unshared}
          spec:
            +: *pod-spec
            containers: [{name: main, image: app, resources: {limits: {$NS.example.com/gpu: !any ["1", "2"]}}}]
changes:
  - *pod
  - *pod
  - *pod
  - *kubelet
  - *kubelet
  # kube-controller-manager never settles while a pod that has ended shares an allocated claim.
  - !any [*delete-pod, {do: exit, name: *unshared, with: {code: !any [0, 1]}}]
  - !any
    - {do: patch, kind: ResourceSlice, name: $NS-local, with: {spec: {devices: *devices}}}
    - {do: delete, kind: ResourceSlice, name: !any [$NS-local, $NS-network]}
    - *slice
    - do: create
      kind: ResourceSlice
      with:
        metadata: {name: $NS-network}
        spec:
          driver: *driver
          nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: $NS/zone, operator: In, values: !any [[west], [east, west]]}]}]}
          pool: {name: network, generation: 1, resourceSliceCount: 1}
          devices: *devices
  - !any
    - {do: delete, kind: ResourceClaim, name: shared}
    - {do: delete, kind: ResourceClaimTemplate}
    - *claim
    - *template
    - *large
    - *node-change
