# Source of the rules: ValidateStorageClass in pkg/apis/storage/validation of Kubernetes 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: x}
  provisioner: a.b/c
create:
- change: {/provisioner: ""}
  errors: ["provisioner: Required value"]
- change: {/parameters: {"": a}}
  errors: ["parameters: Invalid value: \"\": field can not be empty."]
- change: {/reclaimPolicy: Recycle}
  errors: ["reclaimPolicy: Unsupported value: \"Recycle\": supported values: \"Delete\", \"Retain\""]
- change: {/volumeBindingMode: X}
  errors: ["volumeBindingMode: Unsupported value: \"X\": supported values: \"Immediate\", \"WaitForFirstConsumer\""]
- change: {/allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b, b]}]}]}
  errors: ["allowedTopologies[0].matchLabelExpressions[0].values[1]: Duplicate value: \"b\""]
- change: {/allowedTopologies: [{}]}
  errors:
  - "allowedTopologies[0].matchLabelExpressions: Duplicate value: \"\""
update:
- change: {/provisioner: d, /reclaimPolicy: Retain}
  errors: ["provisioner: Invalid value: \"d\": field is immutable", "reclaimPolicy: Invalid value: \"Retain\": field is immutable"]
- change: {/provisioner: ''}
  errors:
  - "provisioner: Required value"
  - "provisioner: Invalid value: \"\": field is immutable"
- change: {/reclaimPolicy: x, /volumeBindingMode: x}
  errors:
  - "reclaimPolicy: Unsupported value: \"x\": supported values: \"Delete\", \"Retain\""
  - "volumeBindingMode: Unsupported value: \"x\": supported values: \"Immediate\", \"WaitForFirstConsumer\""
  - "reclaimPolicy: Invalid value: \"x\": field is immutable"
  - "volumeBindingMode: Invalid value: \"x\": field is immutable"
