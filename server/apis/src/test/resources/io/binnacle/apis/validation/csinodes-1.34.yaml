# The errors that kube-apiserver 1.34.4 returns, without repetitions.
kubernetes: "1.34"
base: {apiVersion: storage.k8s.io/v1, metadata: {name: x}, kind: CSINode, spec: {drivers: [{name: a, nodeID: b}]}}
update:
- change: {/spec/drivers/0/allocatable: {count: 1}}
  errors:
  - "spec.drivers: Invalid value: {\"Name\":\"a\",\"NodeID\":\"b\",\"TopologyKeys\":null,\"Allocatable\":{\"Count\":1}}: field is immutable"
