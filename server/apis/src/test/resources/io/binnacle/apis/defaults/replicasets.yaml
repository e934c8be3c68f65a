source: pkg/apis/apps/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: x, namespace: default}
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/replicas: 1}, source: SetDefaults_ReplicaSet}
- {sent: {/spec/replicas: 0}, comes: {/spec/replicas: 0}, source: SetDefaults_ReplicaSet}
- {sent: {}, comes: {/metadata/labels: null}, source: SetDefaults_ReplicaSet}
- {sent: {/status: {replicas: 2}}, comes: {/status: {replicas: 0}}, source: pkg/registry/apps/replicaset PrepareForCreate}
- {sent: {}, comes: {/spec/template/spec/restartPolicy: Always}, source: pkg/apis/core/v1 SetDefaults_PodSpec}
