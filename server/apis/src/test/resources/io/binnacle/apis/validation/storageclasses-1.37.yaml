# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: x}
  provisioner: a.b/c
update:
- change: {/provisioner: ""}
  errors:
  - "provisioner: Required value"
  - "provisioner: Invalid value: null: field is immutable"
- change: {/parameters: {a: b}, /reclaimPolicy: Retain}
  errors:
  - "parameters: Invalid value: null: field is immutable"
  - "reclaimPolicy: Invalid value: null: field is immutable"
