source: pkg/registry/node/runtimeclass/strategy.go of Kubernetes 1.36
base: {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: x}, handler: h}
created:
- {sent: {}, comes: {/handler: h, /overhead: null, /scheduling: null, /metadata/generation: null}, source: PrepareForCreate}
- {sent: {/overhead: {podFixed: {cpu: 1u}}}, comes: {/overhead: {podFixed: {cpu: 1u}}}, source: there is no default}
- {sent: {/scheduling: {tolerations: [{key: k}]}}, comes: {/scheduling: {tolerations: [{key: k}]}}, source: there is no default}
