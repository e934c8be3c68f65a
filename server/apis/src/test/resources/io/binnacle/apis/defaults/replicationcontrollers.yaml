source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: ReplicationController
  metadata: {name: x, namespace: default}
  spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/replicas: 1}, source: zz_generated.defaults.go}
- {sent: {/spec/replicas: 0}, comes: {/spec/replicas: 0}, source: zz_generated.defaults.go}
- {sent: {}, comes: {/spec/selector: {a: b}, /metadata/labels: {a: b}}, source: SetDefaults_ReplicationController}
- {sent: {/spec/selector: {c: d}}, comes: {/spec/selector: {c: d}, /metadata/labels: {a: b}}, source: SetDefaults_ReplicationController}
- {sent: {/metadata/labels: {e: f}}, comes: {/spec/selector: {a: b}, /metadata/labels: {e: f}}, source: SetDefaults_ReplicationController}
- {sent: {/spec/template/metadata: {}}, comes: {/spec/selector: null, /metadata/labels: null}, source: SetDefaults_ReplicationController}
- {sent: {/spec/template: null}, comes: {/spec/selector: null, /spec/template: null}, source: SetDefaults_ReplicationController}
- {sent: {/status: {replicas: 2}}, comes: {/status: {replicas: 0}}, source: pkg/registry/core/replicationcontroller PrepareForCreate}
