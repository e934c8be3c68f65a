# Source of the rules: ValidateResourceClaimTemplate and ValidateResourceClaimTemplateUpdate in
# pkg/apis/resource/validation of Kubernetes 1.36.
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  spec:
    metadata: {}
    spec:
      devices:
        requests:
        - name: a
          exactly: {deviceClassName: c, allocationMode: ExactCount, count: 1}
create:
- change: {}
- change: {/spec/metadata: {labels: {a b: c}, annotations: {a b: c}}}
  errors:
  - "spec.metadata.annotations: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.metadata.labels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/metadata: {name: a, finalizers: [a/b], uid: '3'}}
  errors:
  - "spec.metadata.name: Forbidden: cannot be set"
  - "spec.metadata.uID: Forbidden: cannot be set"
  - "spec.metadata.finalizers: Forbidden: cannot be set"
- change: {/spec/spec/devices/requests/0/name: '', /spec/spec/devices/requests/0/exactly/selectors: [{}]}
  errors:
  - "spec.spec.devices.requests[0].name: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.spec.devices.requests[0].exactly.selectors[0].cel: Required value"
- change: {/spec/metadata/deletionGracePeriodSeconds: 0}
  errors: ["spec.metadata.deletionGracePeriodSeconds: Forbidden: cannot be set"]
update:
- change: {/spec/metadata: {labels: {a: c}}}
  errors:
  - "spec: Invalid value: {\"labels\":{\"a\":\"c\"},\"Spec\":{\"Devices\":{\"Requests\":[{\"Name\":\"a\",\"Exactly\":{\"DeviceClassName\":\"c\",\"Selectors\":null,\"AllocationMode\":\"ExactCount\",\"Count\":1,\"AdminAccess\":null,\"Tolerations\":null,\"Capacity\":null},\"FirstAvailable\":null}],\"Constraints\":null,\"Config\":null}}}: field is immutable"
- change: {/metadata/labels: {a: b}}
