# Source of the rules: ValidateCSIDriver in pkg/apis/storage/validation of Kubernetes 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata: {name: x}
  spec: {}
create:
- change: {/spec/fsGroupPolicy: X}
  errors: ["spec.fsGroupPolicy: Unsupported value: \"X\": supported values: \"File\", \"None\", \"ReadWriteOnceWithFSType\""]
- change: {/spec/tokenRequests: [{audience: a, expirationSeconds: 1}, {audience: a}]}
  errors: ["spec.tokenRequests[0].expirationSeconds: Invalid value: 1: may not specify a duration less than 10 minutes", "spec.tokenRequests[1].audience: Duplicate value: \"a\""]
update:
- change: {/spec/attachRequired: false}
  errors: ["spec.attachedRequired: Invalid value: false: field is immutable"]
