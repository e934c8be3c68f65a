source: pkg/registry/storage/csinode/strategy.go of Kubernetes 1.36
base: {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: x}, spec: {}}
created:
- {sent: {}, comes: {/spec: {drivers: null}}, source: the Go type}
- {sent: {/spec/drivers: [{name: d, nodeID: i}]}, comes: {/spec/drivers/0: {name: d, nodeID: i, topologyKeys: null}}, source: the Go type}
- {kubernetes: "1.37", sent: {/status: {storageHealth: [{name: d}]}}, comes: {/status: {}}, source: PrepareForCreate}
