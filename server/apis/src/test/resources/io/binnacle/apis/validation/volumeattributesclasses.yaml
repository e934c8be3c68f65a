# Source of the rules: ValidateVolumeAttributesClass in pkg/apis/storage/validation of Kubernetes
# 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  metadata: {name: x}
  driverName: a
  parameters: {a: b}
create:
- change: {/parameters: {}}
  errors: ["parameters: Required value: must contain at least one key/value pair"]
update:
- change: {/driverName: b, /parameters/a: c}
  errors: ["driverName: Forbidden: updates to driverName are forbidden.", "parameters: Forbidden: updates to parameters are forbidden."]
