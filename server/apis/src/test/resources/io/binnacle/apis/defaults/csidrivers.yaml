source: pkg/apis/storage/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: x}, spec: {}}
created:
- {sent: {}, comes: {/spec: {attachRequired: true, podInfoOnMount: false, storageCapacity: false, fsGroupPolicy: ReadWriteOnceWithFSType, volumeLifecycleModes: [Persistent], requiresRepublish: false, seLinuxMount: false}}, source: SetDefaults_CSIDriver}
- {sent: {/spec/attachRequired: false}, comes: {/spec/attachRequired: false}, source: SetDefaults_CSIDriver}
- {sent: {/spec/podInfoOnMount: true}, comes: {/spec/podInfoOnMount: true}, source: SetDefaults_CSIDriver}
- {sent: {/spec/storageCapacity: true}, comes: {/spec/storageCapacity: true}, source: SetDefaults_CSIDriver}
- {sent: {/spec/fsGroupPolicy: None}, comes: {/spec/fsGroupPolicy: None}, source: SetDefaults_CSIDriver}
- {sent: {/spec/volumeLifecycleModes: [Ephemeral]}, comes: {/spec/volumeLifecycleModes: [Ephemeral]}, source: SetDefaults_CSIDriver}
- {sent: {/spec/volumeLifecycleModes: []}, comes: {/spec/volumeLifecycleModes: [Persistent]}, source: SetDefaults_CSIDriver}
- {sent: {/spec/requiresRepublish: true}, comes: {/spec/requiresRepublish: true}, source: SetDefaults_CSIDriver}
- {sent: {/spec/seLinuxMount: true}, comes: {/spec/seLinuxMount: true}, source: SetDefaults_CSIDriver}
- {sent: {/spec/preventPodSchedulingIfMissing: true}, comes: {/spec/preventPodSchedulingIfMissing: null}, source: pkg/registry/storage/csidriver PrepareForCreate}
- {sent: {/spec/nodeAllocatableUpdatePeriodSeconds: 20}, comes: {/spec/nodeAllocatableUpdatePeriodSeconds: 20}, source: pkg/registry/storage/csidriver PrepareForCreate}
- {sent: {/spec/serviceAccountTokenInSecrets: true}, comes: {/spec/serviceAccountTokenInSecrets: true}, source: pkg/registry/storage/csidriver PrepareForCreate}
- {sent: {/spec/tokenRequests: [{audience: a}]}, comes: {/spec/tokenRequests: [{audience: a}]}, source: the Go type}
- {sent: {}, comes: {/metadata/generation: null}, source: pkg/registry/storage/csidriver PrepareForCreate}
- {kubernetes: "1.37", sent: {}, comes: {/spec/preventPodSchedulingIfMissing: false}, source: SetDefaults_CSIDriver}
- {kubernetes: "1.37", sent: {/spec/preventPodSchedulingIfMissing: true}, comes: {/spec/preventPodSchedulingIfMissing: true}, source: SetDefaults_CSIDriver}
- {kubernetes: "1.37", gates: {VolumeLimitScaling: false}, sent: {/spec/preventPodSchedulingIfMissing: true}, comes: {/spec/preventPodSchedulingIfMissing: null}, source: pkg/registry/storage/csidriver PrepareForCreate}
- {gates: {VolumeLimitScaling: true}, sent: {}, comes: {/spec/preventPodSchedulingIfMissing: false}, source: SetDefaults_CSIDriver}
- {kubernetes: "1.34", sent: {/spec/nodeAllocatableUpdatePeriodSeconds: 20}, comes: {/spec/nodeAllocatableUpdatePeriodSeconds: null}, source: dropDisabledFields}
- {kubernetes: "1.35", gates: {CSIServiceAccountTokenSecrets: false}, sent: {/spec/serviceAccountTokenInSecrets: true}, comes: {/spec/serviceAccountTokenInSecrets: null}, source: dropDisabledFields}
updated:
- {from: {}, sent: {/spec/preventPodSchedulingIfMissing: true}, comes: {/spec/preventPodSchedulingIfMissing: null}, source: pkg/registry/storage/csidriver PrepareForUpdate}
