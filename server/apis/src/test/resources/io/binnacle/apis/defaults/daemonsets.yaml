source: pkg/apis/apps/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: x, namespace: default}
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}, source: SetDefaults_DaemonSet}
- {sent: {/spec/updateStrategy: {type: OnDelete}}, comes: {/spec/updateStrategy: {type: OnDelete}}, source: SetDefaults_DaemonSet}
- {sent: {/spec/updateStrategy: {type: OnDelete, rollingUpdate: {}}}, comes: {/spec/updateStrategy: {type: OnDelete, rollingUpdate: {maxUnavailable: 0, maxSurge: 0}}}, source: zz_generated.conversion.go}
- {sent: {/spec/updateStrategy: {type: RollingUpdate}}, comes: {/spec/updateStrategy/rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}, source: SetDefaults_DaemonSet}
- {sent: {/spec/updateStrategy: {rollingUpdate: {maxUnavailable: 10%}}}, comes: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 10%, maxSurge: 0}}}, source: SetDefaults_DaemonSet}
- {sent: {/spec/updateStrategy: {rollingUpdate: {maxSurge: 1}}}, comes: {/spec/updateStrategy/rollingUpdate: {maxUnavailable: 1, maxSurge: 1}}, source: SetDefaults_DaemonSet}
- {sent: {}, comes: {/spec/revisionHistoryLimit: 10}, source: SetDefaults_DaemonSet}
- {sent: {/spec/revisionHistoryLimit: 2}, comes: {/spec/revisionHistoryLimit: 2}, source: SetDefaults_DaemonSet}
- {sent: {}, comes: {/metadata/annotations: {deprecated.daemonset.template.generation: "1"}}, source: conversion.go Convert_apps_DaemonSet_To_v1_DaemonSet}
- {sent: {/metadata/annotations: {deprecated.daemonset.template.generation: "5"}}, comes: {/metadata/annotations: {deprecated.daemonset.template.generation: "5"}}, source: conversion.go Convert_v1_DaemonSet_To_apps_DaemonSet}
- {sent: {/status: {currentNumberScheduled: 3}}, comes: {/status: {currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0}}, source: pkg/registry/apps/daemonset PrepareForCreate}
updated:
- {from: {}, sent: {/spec/template/spec/hostPID: true}, comes: {/metadata/generation: 2, /metadata/annotations/deprecated.daemonset.template.generation: "2"}, source: pkg/registry/apps/daemonset PrepareForUpdate}
- {from: {}, sent: {/spec/minReadySeconds: 1}, comes: {/metadata/generation: 2, /metadata/annotations/deprecated.daemonset.template.generation: "1"}, source: pkg/registry/apps/daemonset PrepareForUpdate}
