# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: {name: x}
  spec: {attacher: a, nodeName: b, source: {persistentVolumeName: c}}
create:
- change: {/spec/attacher: a_}
  errors:
  - "spec.attacher: Invalid value: \"a_\": an RFC 1123 subdomain must consist of alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'Example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
update:
- change: {/spec/nodeName: c}
  errors:
  - "spec: Invalid value: null: field is immutable"
