source: pkg/apis/apps/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: x, namespace: default}
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/podManagementPolicy: OrderedReady, /spec/replicas: 1, /spec/revisionHistoryLimit: 10}, source: SetDefaults_StatefulSet}
- {sent: {/spec/podManagementPolicy: Parallel, /spec/replicas: 0, /spec/revisionHistoryLimit: 0}, comes: {/spec/podManagementPolicy: Parallel, /spec/replicas: 0, /spec/revisionHistoryLimit: 0}, source: SetDefaults_StatefulSet}
- {sent: {}, comes: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/updateStrategy: {type: RollingUpdate}}, comes: {/spec/updateStrategy: {type: RollingUpdate}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {}}}, comes: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/updateStrategy: {rollingUpdate: {partition: 3}}}, comes: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 3}}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/updateStrategy: {type: OnDelete}}, comes: {/spec/updateStrategy: {type: OnDelete}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/updateStrategy: {rollingUpdate: {maxUnavailable: 2}}}, comes: {/spec/updateStrategy/rollingUpdate: {partition: 0}}, source: pkg/registry/apps/statefulset dropStatefulSetDisabledFields}
- {sent: {}, comes: {/spec/persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}, comes: {/spec/persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}}, source: SetDefaults_StatefulSet}
- {sent: {/spec/persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}, comes: {/spec/persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}}, source: SetDefaults_StatefulSet}
- {sent: {}, comes: {/spec/serviceName: ""}, source: the Go type}
- {sent: {/spec/volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1u}}}}]}, comes: {/spec/volumeClaimTemplates/0: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1m}}, volumeMode: Filesystem}, status: {phase: Pending}}}, source: conversion.go Convert_apps_StatefulSetSpec_To_v1_StatefulSetSpec}
- {sent: {/spec/volumeClaimTemplates: [{metadata: {name: d}, spec: {volumeMode: Block}}]}, comes: {/spec/volumeClaimTemplates/0/spec/volumeMode: Block}, source: pkg/apis/core/v1 SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/volumeClaimTemplates: [{apiVersion: v2, kind: Other, metadata: {name: d}, spec: {}}]}, comes: {/spec/volumeClaimTemplates/0/apiVersion: v1, /spec/volumeClaimTemplates/0/kind: PersistentVolumeClaim}, source: conversion.go Convert_v1_StatefulSetSpec_To_apps_StatefulSetSpec}
- {sent: {/status: {replicas: 2}}, comes: {/status: {replicas: 0, availableReplicas: 0}}, source: pkg/registry/apps/statefulset PrepareForCreate}
- {kubernetes: "1.37", sent: {}, comes: {/spec/updateStrategy/rollingUpdate: {partition: 0, maxUnavailable: 1}}, source: SetDefaults_StatefulSet}
- {kubernetes: "1.37", sent: {/spec/updateStrategy: {type: RollingUpdate}}, comes: {/spec/updateStrategy: {type: RollingUpdate}}, source: SetDefaults_StatefulSet}
- {kubernetes: "1.37", gates: {MaxUnavailableStatefulSet: false}, sent: {/spec/updateStrategy: {rollingUpdate: {maxUnavailable: 2}}}, comes: {/spec/updateStrategy/rollingUpdate: {partition: 0}}, source: pkg/registry/apps/statefulset}
- {gates: {MaxUnavailableStatefulSet: true}, sent: {}, comes: {/spec/updateStrategy/rollingUpdate/maxUnavailable: 1}, source: SetDefaults_StatefulSet}
updated:
- {from: {}, sent: {/spec/updateStrategy/rollingUpdate/maxUnavailable: 1}, comes: {/spec/updateStrategy/rollingUpdate: {partition: 0}, /metadata/generation: 1}, source: pkg/registry/apps/statefulset dropStatefulSetDisabledFields}
