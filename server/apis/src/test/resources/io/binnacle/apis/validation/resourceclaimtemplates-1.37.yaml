# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata: {name: x, namespace: default}
  spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: c}}]}}}
create:
- change: {/spec/spec/devices/constraints: [{distinctAttribute: Example.com/a}]}
  errors:
  - "spec.spec.devices.constraints[0].distinctAttribute: Invalid value: \"Example.com\": prefix: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
update:
- change: {/spec/spec/devices/requests/0/name: b}
  errors:
  - "spec: Invalid value: {\"Spec\":{\"Devices\":{\"Requests\":[{\"Name\":\"b\",\"Exactly\":{\"DeviceClassName\":\"c\",\"Selectors\":null,\"AllocationMode\":\"ExactCount\",\"Count\":1,\"AdminAccess\":null,\"Tolerations\":null,\"Capacity\":null,\"DerivedAttributes\":null},\"FirstAvailable\":null}],\"Constraints\":null,\"Config\":null}}}: field is immutable"
