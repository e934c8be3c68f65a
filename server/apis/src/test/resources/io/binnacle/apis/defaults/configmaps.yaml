source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: default}}
created:
- {sent: {}, comes: {/data: null, /binaryData: null, /immutable: null}, source: SetDefaults_ConfigMap}
- {sent: {/data: {}}, comes: {/data: null}, source: SetDefaults_ConfigMap}
- {sent: {/data: {a: ""}}, comes: {/data: {a: ""}}, source: SetDefaults_ConfigMap}
- {sent: {/immutable: false}, comes: {/immutable: false}, source: the Go type}
