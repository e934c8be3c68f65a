resource: csistoragecapacities.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
rows:
- name: of a capacity
  object: {storageClassName: fast, capacity: 100Gi}
  cells: ["x", "fast", "100Gi"]
- name: of none
  object: {storageClassName: fast}
  cells: ["x", "fast", "<unset>"]
