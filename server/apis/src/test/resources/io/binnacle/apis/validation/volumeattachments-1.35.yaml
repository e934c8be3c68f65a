# The errors that kube-apiserver 1.35.4 returns, without repetitions.
kubernetes: "1.35"
base: {apiVersion: storage.k8s.io/v1, metadata: {name: x}, kind: VolumeAttachment, spec: {attacher: a, nodeName: b, source: {persistentVolumeName: c}}}
update:
- change: {/spec/attacher: a_}
  errors:
  - "spec: Invalid value: {\"Attacher\":\"a_\",\"Source\":{\"PersistentVolumeName\":\"c\",\"InlineVolumeSpec\":null},\"NodeName\":\"b\"}: field is immutable"
