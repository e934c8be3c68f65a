resource: runtimeclasses.node.k8s.io
apiVersion: node.k8s.io/v1
kind: RuntimeClass
rows:
- name: plain
  object: {handler: runsc}
  cells: ["x", "runsc", "60m"]
