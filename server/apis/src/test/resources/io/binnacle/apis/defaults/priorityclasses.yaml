source: pkg/apis/scheduling/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: x}, value: 5}
created:
- {sent: {}, comes: {/preemptionPolicy: PreemptLowerPriority}, source: SetDefaults_PriorityClass}
- {sent: {/preemptionPolicy: Never}, comes: {/preemptionPolicy: Never}, source: SetDefaults_PriorityClass}
- {sent: {/globalDefault: false}, comes: {/globalDefault: null}, source: the Go type}
- {sent: {/value: null}, comes: {/value: 0}, source: the Go type}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/scheduling/priorityclass PrepareForCreate}
