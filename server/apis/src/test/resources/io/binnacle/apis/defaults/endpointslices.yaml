source: pkg/apis/discovery/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: x, namespace: default}, addressType: IPv4, endpoints: [{addresses: [1.2.3.4]}], ports: [{port: 80}]}
created:
- {sent: {}, comes: {/ports/0: {name: "", protocol: TCP, port: 80}}, source: SetDefaults_EndpointPort}
- {sent: {/ports/0: {}}, comes: {/ports/1: {name: "", protocol: TCP, port: 80}}, source: SetDefaults_EndpointPort}
- {sent: {/ports/0/name: a, /ports/0/protocol: UDP}, comes: {/ports/0: {name: a, protocol: UDP, port: 80}}, source: SetDefaults_EndpointPort}
- {sent: {}, comes: {/endpoints/0/conditions: {}, /metadata/generation: 1}, source: pkg/registry/discovery/endpointslice PrepareForCreate}
- {sent: {/endpoints/0/deprecatedTopology: {kubernetes.io/hostname: h}}, comes: {/endpoints/0: {addresses: [1.2.3.4], conditions: {}}}, source: pkg/registry/discovery/endpointslice dropTopologyOnV1}
- {sent: {/endpoints/0/hints: {forNodes: [{name: h}]}}, comes: {/endpoints/0/hints: {forNodes: [{name: h}]}}, source: pkg/registry/discovery/endpointslice dropDisabledFieldsOnCreate}
- {sent: {/endpoints: null}, comes: {/endpoints: null}, source: the Go type}
- {sent: {/ports: null}, comes: {/ports: null}, source: the Go type}
updated:
- {from: {}, sent: {/metadata/labels: {a: b}}, comes: {/metadata/generation: 2}, source: pkg/registry/discovery/endpointslice PrepareForUpdate}
- {from: {}, sent: {/metadata/annotations: {a: b}}, comes: {/metadata/generation: 1}, source: pkg/registry/discovery/endpointslice PrepareForUpdate}
- {from: {}, sent: {/endpoints/0/deprecatedTopology: {a: b}}, comes: {/endpoints/0/deprecatedTopology: null}, source: pkg/registry/discovery/endpointslice dropTopologyOnV1}
