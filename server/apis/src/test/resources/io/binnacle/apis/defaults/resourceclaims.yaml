source: pkg/apis/resource/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: x, namespace: default}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: d}}]}}}
created:
- {sent: {}, comes: {/spec/devices/requests/0/exactly: {deviceClassName: d, allocationMode: ExactCount, count: 1}}, source: SetDefaults_ExactDeviceRequest}
- {sent: {/spec/devices/requests/0/exactly/count: 3}, comes: {/spec/devices/requests/0/exactly/count: 3}, source: SetDefaults_ExactDeviceRequest}
- {sent: {/spec/devices/requests/0/exactly/count: 0}, comes: {/spec/devices/requests/0/exactly/count: 1}, source: SetDefaults_ExactDeviceRequest}
- {sent: {/spec/devices/requests/0/exactly/allocationMode: All}, comes: {/spec/devices/requests/0/exactly: {deviceClassName: d, allocationMode: All}}, source: SetDefaults_ExactDeviceRequest}
- {sent: {/spec/devices/requests: [{name: r, firstAvailable: [{name: s, deviceClassName: d}]}]}, comes: {/spec/devices/requests/0/firstAvailable/0: {name: s, deviceClassName: d, allocationMode: ExactCount, count: 1}}, source: SetDefaults_DeviceSubRequest}
- {sent: {/spec/devices/requests: [{name: r, firstAvailable: [{name: s, deviceClassName: d, allocationMode: All}]}]}, comes: {/spec/devices/requests/0/firstAvailable/0: {name: s, deviceClassName: d, allocationMode: All}}, source: SetDefaults_DeviceSubRequest}
- {sent: {/spec/devices/requests/0/exactly/tolerations: [{key: k}]}, comes: {/spec/devices/requests/0/exactly/tolerations/0: {key: k, operator: Equal}}, source: zz_generated.defaults.go}
- {sent: {/spec/devices/requests/0/exactly/tolerations: [{operator: Exists}]}, comes: {/spec/devices/requests/0/exactly/tolerations/0: {operator: Exists}}, source: zz_generated.defaults.go}
- {sent: {/spec/devices/requests/0/exactly/capacity: {requests: {m: 1u}}}, comes: {/spec/devices/requests/0/exactly/capacity/requests: {m: 1u}}, source: there is no default}
- {sent: {/spec: {}}, comes: {/spec: {devices: {requests: null}}}, source: the Go type}
- {sent: {/status: {reservedFor: [{resource: pods, name: p, uid: u}]}}, comes: {/status: {}}, source: pkg/registry/resource/resourceclaim PrepareForCreate}
- {sent: {}, comes: {/metadata/generation: null}, source: pkg/registry/resource/resourceclaim PrepareForCreate}
- {kubernetes: "1.37", sent: {/spec: {devices: {requests: [{name: a, exactly: {derivedAttributes: [{name: a}]}, firstAvailable: [{derivedAttributes: [{name: a}]}]}]}}}, comes: {/spec/devices/requests/0/exactly/derivedAttributes: null, /spec/devices/requests/0/firstAvailable/0/derivedAttributes: null}, source: DropDisabledFields}
- {kubernetes: "1.35", sent: {/spec/devices/requests/0/exactly/tolerations: [{key: k}], /spec/devices/requests/0/exactly/capacity: {requests: {a: "1"}}, /spec/devices/constraints: [{distinctAttribute: a/b}]}, comes: {/spec/devices/requests/0/exactly/tolerations: null, /spec/devices/requests/0/exactly/capacity: null, /spec/devices/constraints: [{}]}, source: dropDisabledFields}
- {kubernetes: "1.34", sent: {/spec/devices/requests/0/exactly/tolerations: [{key: k}], /spec/devices/requests/0/exactly/capacity: {requests: {a: "1"}}, /spec/devices/constraints: [{distinctAttribute: a/b}]}, comes: {/spec/devices/requests/0/exactly/tolerations/0/operator: Equal, /spec/devices/requests/0/exactly/capacity: null}, source: dropDisabledFields}
