resource: csinodes.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: CSINode
rows:
- name: of two drivers
  object: {spec: {drivers: [{name: a, nodeID: a}, {name: b, nodeID: b}]}}
  cells: ["x", 2, "60m"]
- name: of none
  object: {spec: {drivers: []}}
  cells: ["x", 0, "60m"]
