# The errors that kube-apiserver 1.35.4 returns, without repetitions.
kubernetes: "1.35"
base: {apiVersion: resource.k8s.io/v1, metadata: {name: x}, kind: ResourceSlice, spec: {driver: d, nodeName: m, pool: {name: p, generation: 1, resourceSliceCount: 1}, devices: [{name: e}]}}
create:
- change: {/spec/devices/0/attributes: {/a: {int: 1}}}
  errors:
  - "spec.devices[0].attributes[/a]: Invalid value: \"\": the domain must not be empty"
- change: {/spec/devices/0/capacity: {a/: {value: '1'}}}
  errors:
  - "spec.devices[0].capacity[a/]: Invalid value: \"\": the name must not be empty"
