source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: x}
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /p}}
created:
- {sent: {}, comes: {/spec/persistentVolumeReclaimPolicy: Retain, /spec/volumeMode: Filesystem}, source: SetDefaults_PersistentVolume}
- {sent: {/spec/persistentVolumeReclaimPolicy: Delete}, comes: {/spec/persistentVolumeReclaimPolicy: Delete}, source: SetDefaults_PersistentVolume}
- {sent: {/spec/volumeMode: Block}, comes: {/spec/volumeMode: Block}, source: SetDefaults_PersistentVolume}
- {sent: {/spec/capacity: {storage: 1u}}, comes: {/spec/capacity/storage: 1m}, source: SetDefaults_ResourceList}
- {sent: {}, comes: {/spec/hostPath: {path: /p, type: ""}}, source: SetDefaults_HostPathVolumeSource}
- {sent: {/spec/hostPath: null, /spec/iscsi: {targetPortal: a, iqn: b, lun: 0}}, comes: {/spec/iscsi/iscsiInterface: default}, source: zz_generated.defaults.go}
- {sent: {/spec/hostPath: null, /spec/rbd: {monitors: [m], image: i}}, comes: {/spec/rbd: {monitors: [m], image: i, pool: rbd, user: admin, keyring: /etc/ceph/keyring}}, source: zz_generated.defaults.go}
- {sent: {/spec/hostPath: null, /spec/azureDisk: {diskName: d, diskURI: u}}, comes: {/spec/azureDisk: {diskName: d, diskURI: u, cachingMode: ReadWrite, fsType: ext4, readOnly: false, kind: Shared}}, source: zz_generated.defaults.go}
- {sent: {/spec/hostPath: null, /spec/scaleIO: {gateway: g, system: s, secretRef: {name: t}}}, comes: {/spec/scaleIO/storageMode: ThinProvisioned, /spec/scaleIO/fsType: xfs}, source: zz_generated.defaults.go}
- {sent: {/spec/hostPath: null, /spec/csi: {driver: d, volumeHandle: h}}, comes: {/spec/csi: {driver: d, volumeHandle: h}}, source: the Go type}
- {sent: {}, comes: {/spec/storageClassName: null, /spec/volumeAttributesClassName: null, /spec/claimRef: null}, source: the Go type}
- {sent: {/status: {phase: Bound}}, comes: {/status: {phase: Pending, lastPhaseTransitionTime: "2026-01-02T03:04:05Z"}}, source: pkg/registry/core/persistentvolume PrepareForCreate}
