# The errors that kube-apiserver 1.35.4 returns, without repetitions.
kubernetes: "1.35"
base: {apiVersion: resource.k8s.io/v1, metadata: {name: x, namespace: default}, kind: ResourceClaim, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: c}}]}}}
create:
- change: {/spec/devices/constraints: [{}]}
  errors:
  - "spec.devices.constraints[0].matchAttribute: Required value"
- change: {/spec/devices/requests/0/exactly/selectors: [{cel: {expression: device.allowMultipleAllocations}}]}
  errors:
  - "spec.devices.requests[0].exactly.selectors[0].cel.expression: Invalid value: \"device.allowMultipleAllocations\": compilation failed: ERROR: <input>:1:7: undefined field 'allowMultipleAllocations'\n | device.allowMultipleAllocations\n | ......^"
