# Source of the rules: ValidateCSINode in pkg/apis/storage/validation of Kubernetes 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: x}
  spec: {drivers: [{name: a, nodeID: b}]}
create:
- change: {/spec/drivers/0/nodeID: ""}
  errors: ["spec.drivers[0].nodeID: Required value"]
- change: {/spec/drivers/-: {name: a, nodeID: c}}
  errors: ["spec.drivers[1].name: Duplicate value: \"a\""]
- change: {/spec/drivers/0/allocatable: {count: -1}}
  errors: ["spec.drivers[0].allocatable.count: Invalid value: -1: must be greater than or equal to 0"]
