source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: v1, kind: Namespace, metadata: {name: x}}
created:
- {sent: {}, comes: {/metadata/labels: {kubernetes.io/metadata.name: x}}, source: SetDefaults_Namespace}
- {sent: {/metadata/labels: {a: b}}, comes: {/metadata/labels: {a: b, kubernetes.io/metadata.name: x}}, source: SetDefaults_Namespace}
- {sent: {/metadata/labels: {kubernetes.io/metadata.name: other}}, comes: {/metadata/labels: {kubernetes.io/metadata.name: x}}, source: SetDefaults_Namespace}
- {sent: {}, comes: {/status: {phase: Active}}, source: SetDefaults_NamespaceStatus}
- {sent: {/status: {phase: Terminating}}, comes: {/status: {phase: Active}}, source: pkg/registry/core/namespace PrepareForCreate}
- {sent: {}, comes: {/spec: {finalizers: [kubernetes]}}, source: pkg/registry/core/namespace PrepareForCreate}
- {sent: {/spec: {finalizers: [a.b/c]}}, comes: {/spec: {finalizers: [a.b/c, kubernetes]}}, source: pkg/registry/core/namespace PrepareForCreate}
updated:
- {from: {}, sent: {/metadata/labels: null}, comes: {/metadata/labels: {kubernetes.io/metadata.name: x}}, source: SetDefaults_Namespace}
- {from: {}, sent: {/spec: {finalizers: []}}, comes: {/spec: {finalizers: [kubernetes]}}, source: pkg/registry/core/namespace PrepareForUpdate}
