# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata: {name: x, namespace: default}
  spec: {devices: {requests: [{name: a, exactly: {deviceClassName: c}}]}}
create:
- change: {/spec/devices/requests/-: {name: a, firstAvailable: [{name: b, deviceClassName: ""}]}}
  errors:
  - "spec.devices.requests[1]: Duplicate value: {\"name\":\"a\",\"firstAvailable\":[{\"name\":\"b\",\"deviceClassName\":\"\",\"allocationMode\":\"ExactCount\",\"count\":1}]}"
  - "spec.devices.requests[1].firstAvailable[0].deviceClassName: Required value"
- change: {/spec/devices/constraints: [{matchAttribute: Example.com/a, distinctAttribute: /}]}
  errors:
  - "spec.devices.constraints[0].matchAttribute: Invalid value: \"Example.com\": prefix: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.devices.constraints[0].distinctAttribute: Invalid value: \"\": prefix must not be empty"
  - "spec.devices.constraints[0].distinctAttribute: Invalid value: \"\": name must not be empty"
- change: {/spec/devices/constraints: [{requests: [a, a], matchAttribute: a}]}
  errors:
  - "spec.devices.constraints[0].requests[1]: Duplicate value: \"a\""
  - "spec.devices.constraints[0].matchAttribute: Invalid value: \"a\": a fully qualified name must be a domain and a name separated by a slash"
update:
- change: {/spec/devices/requests/0/name: b}
  errors:
  - "spec: Invalid value: null: field is immutable"
status:
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: p, device: x, tolerations: [{operator: Exists, value: a, effect: X}]}]}}}}
  errors:
  - "status.allocation.devices.results[0].tolerations[0].value: Invalid value: \"a\": must be empty for operator `Exists`"
  - "status.allocation.devices.results[0].tolerations[0].effect: Unsupported value: \"X\": supported values: \"NoExecute\", \"NoSchedule\", \"None\""
- change: {/status: {allocation: {devices: {results: [{request: a, driver: d, pool: a//_, device: x, shareID: a}]}}}}
  errors:
  - "status.allocation.devices.results[0].pool: Invalid value: \"a//_\": segment 1: must not be empty"
  - "status.allocation.devices.results[0].pool: Invalid value: \"_\": segment 2: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "status.allocation.devices.results[0].shareID: Invalid value: \"a\": must be a lowercase UUID in 8-4-4-4-12 format"
- change: {/status: {allocation: {devices: {}}, reservedFor: [{resource: pods, name: a, uid: u}, {resource: pods, name: b, uid: u}]}}
  errors:
  - "status.reservedFor[1]: Duplicate value: {\"resource\":\"pods\",\"name\":\"b\",\"uid\":\"u\"}"
- from: {/status: {allocation: {devices: {}}}}
  change: {/status/allocation/devices: {results: [{request: a, driver: d, pool: p, device: x}]}}
  errors:
  - "status.allocation: Invalid value: null: field cannot be modified once set"
