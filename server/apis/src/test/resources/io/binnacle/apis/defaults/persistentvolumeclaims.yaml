source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: x, namespace: default}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
created:
- {sent: {}, comes: {/spec/volumeMode: Filesystem}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/volumeMode: Block}, comes: {/spec/volumeMode: Block}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/status: {phase: Bound}}, comes: {/status: {phase: Pending}}, source: pkg/registry/core/persistentvolumeclaim PrepareForCreate}
- {sent: {/spec/resources/requests/storage: 1u}, comes: {/spec/resources/requests/storage: 1m}, source: SetDefaults_ResourceList}
- {sent: {/spec/resources/limits: {storage: 1Gi}, /spec/resources/requests: null}, comes: {/spec/resources: {limits: {storage: 1Gi}}}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {}, comes: {/spec/storageClassName: null, /spec/volumeName: null}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/storageClassName: ""}, comes: {/spec/storageClassName: ""}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/dataSource: {kind: PersistentVolumeClaim, name: s}}, comes: {/spec/dataSourceRef: {apiGroup: null, kind: PersistentVolumeClaim, name: s}}, source: pkg/api/persistentvolumeclaim NormalizeDataSources}
- {sent: {/spec/dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}}, comes: {/spec/dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}}, source: pkg/api/persistentvolumeclaim NormalizeDataSources}
- {sent: {/spec/dataSource: {apiGroup: a.b, kind: Other, name: s}}, comes: {/spec/dataSource: null, /spec/dataSourceRef: null}, source: pkg/api/persistentvolumeclaim EnforceDataSourceBackwardsCompatibility}
- {sent: {/spec/dataSourceRef: {apiGroup: a.b, kind: Other, name: s}}, comes: {/spec/dataSource: {apiGroup: a.b, kind: Other, name: s}, /spec/dataSourceRef: {apiGroup: a.b, kind: Other, name: s}}, source: pkg/api/persistentvolumeclaim NormalizeDataSources}
- {sent: {/spec/dataSource: {apiGroup: a.b, kind: Other, name: s}, /spec/dataSourceRef: {apiGroup: a.b, kind: Other, name: t}}, comes: {/spec/dataSource/name: s, /spec/dataSourceRef/name: t}, source: pkg/api/persistentvolumeclaim EnforceDataSourceBackwardsCompatibility}
- {sent: {/spec/dataSourceRef: {apiGroup: a.b, kind: Other, name: s, namespace: elsewhere}}, comes: {/spec/dataSourceRef: null, /spec/dataSource: null}, source: pkg/api/persistentvolumeclaim DropDisabledFields}
- {sent: {/spec/dataSourceRef: {apiGroup: a.b, kind: Other, name: s, namespace: ""}}, comes: {/spec/dataSource: {apiGroup: a.b, kind: Other, name: s}}, source: pkg/api/persistentvolumeclaim NormalizeDataSources}
updated:
- {from: {}, sent: {/spec/dataSource: {apiGroup: a.b, kind: Other, name: s}}, comes: {/spec/dataSource: null}, source: pkg/api/persistentvolumeclaim EnforceDataSourceBackwardsCompatibility}
- {from: {/spec/dataSource: {kind: PersistentVolumeClaim, name: s}}, sent: {/spec/dataSourceRef: null}, comes: {/spec/dataSourceRef: {apiGroup: null, kind: PersistentVolumeClaim, name: s}}, source: pkg/api/persistentvolumeclaim NormalizeDataSources}
- {from: {}, sent: {/status: {phase: Bound}}, comes: {/status: {phase: Pending}}, source: pkg/registry/core/persistentvolumeclaim PrepareForUpdate}
