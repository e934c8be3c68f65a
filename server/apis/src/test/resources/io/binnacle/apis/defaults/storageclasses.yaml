source: pkg/apis/storage/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: x}, provisioner: p}
created:
- {sent: {}, comes: {/reclaimPolicy: Delete, /volumeBindingMode: Immediate}, source: SetDefaults_StorageClass}
- {sent: {/reclaimPolicy: Retain}, comes: {/reclaimPolicy: Retain}, source: SetDefaults_StorageClass}
- {sent: {/volumeBindingMode: WaitForFirstConsumer}, comes: {/volumeBindingMode: WaitForFirstConsumer}, source: SetDefaults_StorageClass}
- {sent: {}, comes: {/allowVolumeExpansion: null, /mountOptions: null, /parameters: null}, source: SetDefaults_StorageClass}
- {sent: {/allowVolumeExpansion: false}, comes: {/allowVolumeExpansion: false}, source: SetDefaults_StorageClass}
- {sent: {}, comes: {/metadata/generation: null}, source: pkg/registry/storage/storageclass PrepareForCreate}
