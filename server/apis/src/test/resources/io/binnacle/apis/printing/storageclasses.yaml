resource: storageclasses.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: StorageClass
rows:
- name: plain
  object: {provisioner: example.com/p}
  cells: ["x", "example.com/p", "Delete", "Immediate", false, "60m"]
- name: the default, in full
  object: {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}, provisioner: example.com/p, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true}
  cells: ["x (default)", "example.com/p", "Retain", "WaitForFirstConsumer", true, "60m"]
- name: the default by the old annotation
  object: {metadata: {annotations: {storageclass.beta.kubernetes.io/is-default-class: 'true'}}, provisioner: example.com/p}
  cells: ["x (default)", "example.com/p", "Delete", "Immediate", false, "60m"]
- name: expressly not the default
  object: {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'false'}}, provisioner: example.com/p, allowVolumeExpansion: false}
  cells: ["x", "example.com/p", "Delete", "Immediate", false, "60m"]
