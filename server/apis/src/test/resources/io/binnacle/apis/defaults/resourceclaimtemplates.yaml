source: pkg/apis/resource/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: x, namespace: default}, spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: d}}]}}}}
created:
- {sent: {}, comes: {/spec/spec/devices/requests/0/exactly: {deviceClassName: d, allocationMode: ExactCount, count: 1}, /spec/metadata: {}}, source: SetDefaults_ExactDeviceRequest}
- {sent: {/spec/spec/devices/requests/0/exactly/tolerations: [{key: k}]}, comes: {/spec/spec/devices/requests/0/exactly/tolerations/0/operator: Equal}, source: zz_generated.defaults.go}
- {kubernetes: "1.37", sent: {/spec/spec: {devices: {requests: [{name: a, exactly: {derivedAttributes: [{name: a}]}, firstAvailable: [{derivedAttributes: [{name: a}]}]}]}}}, comes: {/spec/spec/devices/requests/0/exactly/derivedAttributes: null, /spec/spec/devices/requests/0/firstAvailable/0/derivedAttributes: null}, source: DropDisabledFields}
- {kubernetes: "1.35", sent: {/spec/spec/devices/requests/0/exactly/tolerations: [{key: k}], /spec/spec/devices/requests/0/exactly/capacity: {requests: {a: "1"}}}, comes: {/spec/spec/devices/requests/0/exactly/tolerations: null, /spec/spec/devices/requests/0/exactly/capacity: null}, source: dropDisabledFields}
