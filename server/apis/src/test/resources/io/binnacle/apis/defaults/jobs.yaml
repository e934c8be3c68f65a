source: pkg/apis/batch/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: batch/v1
  kind: Job
  metadata: {name: x, namespace: default}
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/completions: 1, /spec/parallelism: 1}, source: SetDefaults_Job}
- {sent: {/spec/parallelism: 2}, comes: {/spec/completions: null, /spec/parallelism: 2}, source: SetDefaults_Job}
- {sent: {/spec/completions: 3}, comes: {/spec/completions: 3, /spec/parallelism: 1}, source: SetDefaults_Job}
- {sent: {/spec/completions: 0, /spec/parallelism: 0}, comes: {/spec/completions: 0, /spec/parallelism: 0}, source: SetDefaults_Job}
- {sent: {}, comes: {/spec/backoffLimit: 6}, source: SetDefaults_Job}
- {sent: {/spec/backoffLimit: 0}, comes: {/spec/backoffLimit: 0}, source: SetDefaults_Job}
- {sent: {/spec/completionMode: Indexed, /spec/completions: 2, /spec/backoffLimitPerIndex: 1}, comes: {/spec/backoffLimit: 2147483647, /spec/completionMode: Indexed}, source: SetDefaults_Job}
- {sent: {}, comes: {/spec/completionMode: NonIndexed, /spec/suspend: false, /spec/manualSelector: false}, source: SetDefaults_Job}
- {sent: {/spec/suspend: true}, comes: {/spec/suspend: true}, source: SetDefaults_Job}
- {sent: {}, comes: {/spec/podReplacementPolicy: TerminatingOrFailed}, source: SetDefaults_Job}
- {sent: {/spec/podFailurePolicy: {rules: []}}, comes: {/spec/podReplacementPolicy: Failed}, source: SetDefaults_Job}
- {sent: {/spec/podFailurePolicy: {rules: []}, /spec/podReplacementPolicy: TerminatingOrFailed}, comes: {/spec/podReplacementPolicy: TerminatingOrFailed}, source: SetDefaults_Job}
- {sent: {/spec/podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}, comes: {/spec/podFailurePolicy/rules/0/onPodConditions/0: {type: DisruptionTarget, status: "True"}}, source: SetDefaults_PodFailurePolicyOnPodConditionsPattern}
- {sent: {/spec/podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: A, status: "False"}]}]}}, comes: {/spec/podFailurePolicy/rules/0/onPodConditions/0/status: "False"}, source: SetDefaults_PodFailurePolicyOnPodConditionsPattern}
- {sent: {/spec/podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}}]}}, comes: {/spec/podFailurePolicy/rules/0: {action: FailJob, onExitCodes: {operator: In, values: [1]}}}, source: SetDefaults_PodFailurePolicyOnPodConditionsPattern}
- {sent: {/spec/template/metadata: {labels: {a: b}}}, comes: {/metadata/labels: {a: b}}, source: SetDefaults_Job}
- {sent: {/spec/template/metadata: {labels: {a: b}}, /metadata/labels: {c: d}}, comes: {/metadata/labels: {c: d}}, source: SetDefaults_Job}
- {sent: {}, comes: {/spec/ttlSecondsAfterFinished: null, /spec/activeDeadlineSeconds: null, /spec/managedBy: null}, source: the Go type}
# The selector that no other job has.
- {sent: {}, comes: {/spec/selector: {matchLabels: {batch.kubernetes.io/controller-uid: 5f3a0f0e-90d5-4b6d-8a3a-000000000000}}}, source: pkg/registry/batch/job generateSelector}
- {sent: {}, comes: {/spec/template/metadata/labels: {job-name: x, controller-uid: 5f3a0f0e-90d5-4b6d-8a3a-000000000000, batch.kubernetes.io/job-name: x, batch.kubernetes.io/controller-uid: 5f3a0f0e-90d5-4b6d-8a3a-000000000000}}, source: pkg/registry/batch/job generateSelector}
- {sent: {/spec/manualSelector: true, /spec/selector: {matchLabels: {a: b}}}, comes: {/spec/manualSelector: true, /spec/selector: {matchLabels: {a: b}}, /spec/template/metadata: {}}, source: pkg/registry/batch/job generateSelectorIfNeeded}
- {sent: {/spec/selector: {matchLabels: {a: b}}}, comes: {/spec/selector: {matchLabels: {a: b, batch.kubernetes.io/controller-uid: 5f3a0f0e-90d5-4b6d-8a3a-000000000000}}}, source: pkg/registry/batch/job generateSelector}
- {sent: {/status: {active: 1}}, comes: {/status: {}}, source: pkg/registry/batch/job PrepareForCreate}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/batch/job PrepareForCreate}
- {sent: {}, comes: {/spec/template/spec/dnsPolicy: ClusterFirst, /spec/template/spec/enableServiceLinks: null}, source: pkg/apis/core/v1 SetDefaults_PodSpec}
- {kubernetes: "1.37", sent: {/spec/scheduling: {schedulingPolicy: {basic: {}}}}, comes: {/spec/scheduling: null}, source: pkg/api/job DropDisabledFields}
