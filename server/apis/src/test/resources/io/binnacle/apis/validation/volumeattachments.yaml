# Source of the rules: ValidateVolumeAttachment in pkg/apis/storage/validation of Kubernetes 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: {name: x}
  spec: {attacher: a, nodeName: b, source: {persistentVolumeName: c}}
create:
- change: {/spec/attacher: ""}
  errors: ["spec.attacher: Required value"]
- change: {/spec/source: {}}
  errors: ["spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName"]
update:
- change: {/spec/nodeName: B_}
  errors:
  - "spec.nodeName: Invalid value: \"B_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec: Invalid value: {\"Attacher\":\"a\",\"Source\":{\"PersistentVolumeName\":\"c\",\"InlineVolumeSpec\":null},\"NodeName\":\"B_\"}: field is immutable"
- change: {/spec/source/persistentVolumeName: other}
  errors:
  - "spec: Invalid value: {\"Attacher\":\"a\",\"Source\":{\"PersistentVolumeName\":\"other\",\"InlineVolumeSpec\":null},\"NodeName\":\"b\"}: field is immutable"
