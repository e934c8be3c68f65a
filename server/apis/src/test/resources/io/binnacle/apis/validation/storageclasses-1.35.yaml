# The errors that kube-apiserver 1.35.4 returns, without repetitions.
kubernetes: "1.35"
base: {apiVersion: storage.k8s.io/v1, metadata: {name: x}, kind: StorageClass, provisioner: a}
update:
- change: {/provisioner: b, /parameters: {a: b}, /reclaimPolicy: Retain}
  errors:
  - "parameters: Forbidden: updates to parameters are forbidden."
  - "provisioner: Forbidden: updates to provisioner are forbidden."
  - "reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden."
