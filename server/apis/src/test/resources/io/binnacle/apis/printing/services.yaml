resource: services
apiVersion: v1
kind: Service
rows:
- name: of a cluster address
  object:
    spec:
      type: ClusterIP
      clusterIP: 10.96.0.10
      clusterIPs: [10.96.0.10, 'fd00::10']
      selector: {b: '2', a: '1'}
      ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53, protocol: TCP}]
  cells: ["x", "ClusterIP", "10.96.0.10", "<none>", "53/UDP,53/TCP", "60m", "a=1,b=2"]
- name: with a selector in the order of its pairs, not of its keys
  object: {spec: {type: ClusterIP, clusterIP: None, clusterIPs: [None], selector: {app: a, app.kubernetes.io/name: b}}}
  cells: ["x", "ClusterIP", "None", "<none>", "<none>", "60m", "app.kubernetes.io/name=b,app=a"]
- name: headless without ports
  object: {spec: {type: ClusterIP, clusterIP: None, clusterIPs: [None]}}
  cells: ["x", "ClusterIP", "None", "<none>", "<none>", "60m", "<none>"]
- name: with external addresses
  object:
    spec:
      type: ClusterIP
      clusterIPs: [10.96.0.11]
      externalIPs: [198.51.100.1, 198.51.100.2]
      ports: [{port: 80, protocol: TCP}]
  cells: ["x", "ClusterIP", "10.96.0.11", "198.51.100.1,198.51.100.2", "80/TCP", "60m", "<none>"]
- name: of node ports
  object:
    spec:
      type: NodePort
      clusterIPs: [10.96.0.12]
      ports: [{port: 80, protocol: TCP, nodePort: 30080}, {port: 443, protocol: TCP, nodePort: 30443}]
  cells: ["x", "NodePort", "10.96.0.12", "<none>", "80:30080/TCP,443:30443/TCP", "60m", "<none>"]
- name: of node ports with external addresses
  object: {spec: {type: NodePort, clusterIPs: [10.96.0.12], externalIPs: [198.51.100.1], ports: [{port: 80, protocol: TCP, nodePort: 30080}]}}
  cells: ["x", "NodePort", "10.96.0.12", "198.51.100.1", "80:30080/TCP", "60m", "<none>"]
- name: waits for a load balancer
  object: {spec: {type: LoadBalancer, clusterIPs: [10.96.0.13], ports: [{port: 80, protocol: TCP, nodePort: 31000}]}}
  cells: ["x", "LoadBalancer", "10.96.0.13", "<pending>", "80:31000/TCP", "60m", "<none>"]
- name: balanced by several, sorted, each once
  object:
    spec: {type: LoadBalancer, clusterIPs: [10.96.0.13], ports: [{port: 80, protocol: TCP, nodePort: 31000}]}
    status: {loadBalancer: {ingress: [{ip: 203.0.113.9}, {hostname: a.lb.example.com}, {ip: 203.0.113.10}, {ip: 203.0.113.9}]}}
  cells: ["x", "LoadBalancer", "10.96.0.13", "203.0.113.10,203.0.113.9,a.lb.example.com", "80:31000/TCP", "60m", "<none>"]
- name: balanced, with external addresses after the balancers'
  object:
    spec: {type: LoadBalancer, clusterIPs: [10.96.0.13], externalIPs: [198.51.100.1], ports: [{port: 80, protocol: TCP}]}
    status: {loadBalancer: {ingress: [{ip: 203.0.113.9, hostname: ignored.example.com}]}}
  cells: ["x", "LoadBalancer", "10.96.0.13", "203.0.113.9,198.51.100.1", "80/TCP", "60m", "<none>"]
- name: waits for a load balancer, with external addresses
  object: {spec: {type: LoadBalancer, clusterIPs: [10.96.0.13], externalIPs: [198.51.100.1, 198.51.100.2], ports: [{port: 80, protocol: TCP}]}}
  cells: ["x", "LoadBalancer", "10.96.0.13", "198.51.100.1,198.51.100.2", "80/TCP", "60m", "<none>"]
- name: a name elsewhere
  object: {spec: {type: ExternalName, externalName: db.example.com}}
  cells: ["x", "ExternalName", "<none>", "db.example.com", "<none>", "60m", "<none>"]
- name: of no type
  object: {spec: {clusterIPs: [10.96.0.13]}}
  cells: ["x", "", "10.96.0.13", "<unknown>", "<none>", "60m", "<none>"]
