# The EndpointSlice controller waits one second after a change of its own slices.
quiet: 600ms
setup:
  - *node-a
  - *node-b
  - &pod
    do: create
    kind: Pod
    with:
      metadata: {name: !any [one, two, six, ten], labels: {app: web, track: !maybe [stable]}}
      spec:
        nodeName: !maybe [$NS-a, $NS-b]
        +: !rarely [{hostname: host, subdomain: !any [web, other]}]
        containers:
          - name: main
            image: !any ["app:1", "app:1", "app:1", broken]
            ports: !maybe [[{name: http, containerPort: !any [8080, 8081], protocol: !rarely [UDP]}]]
        initContainers: !rarely [[{name: proxy, image: proxy, restartPolicy: !maybe [Always], ports: [{name: http, containerPort: 9090}]}]]
  - *pod
  - *kubelet
  - &service
    do: create
    kind: Service
    with:
      metadata: {name: web, labels: !maybe [{team: web}]}
      spec:
        selector: !any [{app: web}, {app: web}, {app: web}, {app: web, track: stable}, {}]
        clusterIP: !maybe [None]
        +: !rarely [{type: ExternalName, externalName: example.com}]
        publishNotReadyAddresses: !rarely [true]
        trafficDistribution: !maybe [PreferClose, PreferSameZone, PreferSameNode]
        ports: &ports
          - !any [{name: http, port: 80, targetPort: !maybe [http, http, 8080, missing], appProtocol: !rarely [http]}]
          - !maybe [{name: dns, port: 53, protocol: UDP, targetPort: !maybe [http]}]
changes:
  - *kubelet
  - *kubelet
  - *pod
  - *pod-change
  - *pod-change
  - do: patch
    kind: Service
    with: !any
      - {spec: {selector: !any [null, {app: web}, {app: other}, {track: stable}]}}
      - {spec: {ports: *ports}}
      - {spec: {publishNotReadyAddresses: !any [true, false]}}
      - {spec: {trafficDistribution: !any [null, PreferSameZone, PreferSameNode]}}
      - {metadata: {labels: {team: !any [db, null]}}}
  - !any
    - {do: delete, kind: !any [Service, Endpoints, EndpointSlice], pick: *pick}
    - {do: patch, kind: Node, pick: *pick, with: {metadata: {labels: {topology.kubernetes.io/zone: !any [east, null]}}}}
    - *service
  - do: !any [create, patch]
    kind: Endpoints
    with:
      metadata: {name: web, labels: !rarely [{endpointslice.kubernetes.io/skip-mirror: "true"}, {team: ops}]}
      subsets:
        - addresses: [{ip: 192.0.2.1, hostname: !maybe [first]}, !maybe [{ip: "2001:db8::1"}, {ip: 192.0.2.2, nodeName: $NS-a}]]
          notReadyAddresses: !maybe [[{ip: 192.0.2.3}]]
          ports: !maybe [[{name: http, port: !any [80, 8080]}]]
