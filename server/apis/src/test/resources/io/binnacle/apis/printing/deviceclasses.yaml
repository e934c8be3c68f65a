resource: deviceclasses.resource.k8s.io
apiVersion: resource.k8s.io/v1
kind: DeviceClass
rows:
- name: plain
  object: {spec: {}}
  cells: ["x", "60m"]
