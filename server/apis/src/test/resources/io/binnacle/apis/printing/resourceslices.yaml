resource: resourceslices.resource.k8s.io
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
rows:
- name: of a node
  object: {spec: {nodeName: n1, driver: gpu.example.com, pool: {name: n1, generation: 1, resourceSliceCount: 1}}}
  cells: ["x", "n1", "gpu.example.com", "n1", "60m"]
- name: of all nodes
  object: {spec: {allNodes: true, driver: gpu.example.com, pool: {name: shared, generation: 1, resourceSliceCount: 1}}}
  cells: ["x", "", "gpu.example.com", "shared", "60m"]
