# Source of the rules: ValidateCSIStorageCapacity and ValidateCSIStorageCapacityUpdate in
# pkg/apis/storage/validation of Kubernetes 1.36.
base:
  apiVersion: storage.k8s.io/v1
  kind: CSIStorageCapacity
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  storageClassName: s
  capacity: 1Gi
create:
- change: {}
- change: {/storageClassName: ''}
  errors:
  - "storageClassName: Invalid value: \"\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/storageClassName: A_}
  errors:
  - "storageClassName: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/capacity: '-1'}
  errors:
  - "capacity: Invalid value: \"-1\": must be greater than or equal to 0"
- change: {/maximumVolumeSize: '-1'}
- change: {/maximumVolumeSize: 2Gi}
- change: {/nodeTopology: {matchExpressions: [{key: '', operator: x}]}}
  errors:
  - "nodeTopology.matchExpressions[0].operator: Invalid value: \"x\": not a valid selector operator"
  - "nodeTopology.matchExpressions[0].key: Invalid value: \"\": name part must be non-empty"
  - "nodeTopology.matchExpressions[0].key: Invalid value: \"\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/nodeTopology: {matchLabels: {a: b c}}}
  errors:
  - "nodeTopology.matchLabels: Invalid value: \"b c\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
update:
- change: {/storageClassName: t}
  errors:
  - "storageClassName: Invalid value: \"t\": field is immutable"
- change: {/nodeTopology: {matchLabels: {a: b}}}
  errors:
  - "nodeTopology: Invalid value: {\"matchLabels\":{\"a\":\"b\"}}: field is immutable"
- change: {/capacity: 2Gi}
- change: {/capacity: '-1'}
  errors:
  - "capacity: Invalid value: \"-1\": must be greater than or equal to 0"
