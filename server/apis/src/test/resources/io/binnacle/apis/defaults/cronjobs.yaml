source: pkg/apis/batch/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: x, namespace: default}
  spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}}}}}
created:
- {sent: {}, comes: {/spec/concurrencyPolicy: Allow, /spec/suspend: false, /spec/successfulJobsHistoryLimit: 3, /spec/failedJobsHistoryLimit: 1}, source: SetDefaults_CronJob}
- {sent: {/spec/concurrencyPolicy: Forbid}, comes: {/spec/concurrencyPolicy: Forbid}, source: SetDefaults_CronJob}
- {sent: {/spec/suspend: true}, comes: {/spec/suspend: true}, source: SetDefaults_CronJob}
- {sent: {/spec/successfulJobsHistoryLimit: 0, /spec/failedJobsHistoryLimit: 0}, comes: {/spec/successfulJobsHistoryLimit: 0, /spec/failedJobsHistoryLimit: 0}, source: SetDefaults_CronJob}
- {sent: {}, comes: {/spec/startingDeadlineSeconds: null, /spec/timeZone: null}, source: SetDefaults_CronJob}
- {sent: {}, comes: {/spec/jobTemplate/spec/completions: null, /spec/jobTemplate/spec/parallelism: null, /spec/jobTemplate/spec/backoffLimit: null, /spec/jobTemplate/spec/suspend: null, /spec/jobTemplate/spec/completionMode: null, /spec/jobTemplate/spec/podReplacementPolicy: null}, source: zz_generated.defaults.go}
- {sent: {}, comes: {/spec/jobTemplate/spec/selector: null, /spec/jobTemplate/metadata: {}}, source: pkg/registry/batch/cronjob PrepareForCreate}
- {sent: {}, comes: {/spec/jobTemplate/spec/template/spec/containers/0/imagePullPolicy: Always, /spec/jobTemplate/spec/template/spec/schedulerName: default-scheduler}, source: pkg/apis/core/v1 SetDefaults_PodSpec}
- {sent: {/spec/jobTemplate/spec/podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: A}]}]}}, comes: {/spec/jobTemplate/spec/podFailurePolicy/rules/0/onPodConditions/0/status: "True"}, source: SetDefaults_PodFailurePolicyOnPodConditionsPattern}
- {sent: {/status: {lastScheduleTime: "2020-01-01T00:00:00Z"}}, comes: {/status: {}}, source: pkg/registry/batch/cronjob PrepareForCreate}
- {sent: {/spec/jobTemplate/spec/template/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}, comes: {/spec/jobTemplate/spec/template/spec/containers/0/lifecycle: null}, source: pkg/registry/batch/cronjob PrepareForCreate}
- {kubernetes: "1.37", sent: {/spec/jobTemplate/spec/scheduling: {schedulingPolicy: {basic: {}}}}, comes: {/spec/jobTemplate/spec/scheduling: null}, source: pkg/api/job DropDisabledFields}
