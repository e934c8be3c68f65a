# The errors that kube-apiserver 1.34.4 returns, without repetitions.
kubernetes: "1.34"
base: {apiVersion: resource.k8s.io/v1, metadata: {name: x, namespace: default}, kind: ResourceClaim, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: c}}]}}}
create:
- change: {/spec/devices/requests/0/firstAvailable: [{name: b}]}
  errors:
  - "spec.devices.requests[0].firstAvailable[0].deviceClassName: Required value"
  - "spec.devices.requests[0]: Invalid value: null: exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set"
- change: {/spec/devices/constraints: [{matchAttribute: ''}]}
  errors:
  - "spec.devices.constraints[0].matchAttribute: Required value: name required"
status:
- change: {/status/reservedFor: [{resource: pods, name: a, uid: u}, {resource: pods, name: b, uid: u}]}
  errors:
  - "status.reservedFor[1].uid: Duplicate value: \"u\""
  - "status.reservedFor: Forbidden: may not be specified when `allocated` is not set"
