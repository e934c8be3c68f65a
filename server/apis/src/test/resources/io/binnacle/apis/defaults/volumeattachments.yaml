source: pkg/apis/storage/v1/zz_generated.defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: x}, spec: {attacher: a, nodeName: m, source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: {driver: d, volumeHandle: h}}}}}
created:
- {sent: {}, comes: {/spec/source/inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: {driver: d, volumeHandle: h}}}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/spec/source/inlineVolumeSpec/capacity: {storage: 1u}}, comes: {/spec/source/inlineVolumeSpec/capacity: {storage: 1m}}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/spec/source/inlineVolumeSpec/hostPath: {path: /p}}, comes: {/spec/source/inlineVolumeSpec/hostPath/type: ""}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/spec/source/inlineVolumeSpec/rbd: {monitors: [m], image: i}}, comes: {/spec/source/inlineVolumeSpec/rbd/pool: rbd, /spec/source/inlineVolumeSpec/rbd/user: admin}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/spec/source/inlineVolumeSpec/iscsi: {targetPortal: a, iqn: b, lun: 0}}, comes: {/spec/source/inlineVolumeSpec/iscsi/iscsiInterface: default}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/spec/source: {persistentVolumeName: p}}, comes: {/spec/source: {persistentVolumeName: p}}, source: SetObjectDefaults_VolumeAttachment}
- {sent: {/status: {attached: true}}, comes: {/status: {attached: false}}, source: pkg/registry/storage/volumeattachment PrepareForCreate}
