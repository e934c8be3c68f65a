resource: persistentvolumes
apiVersion: v1
kind: PersistentVolume
rows:
- name: without anything
  object: {}
  cells: ["x", "0", "", "", "", "", "", "<unset>", "", "60m", "<unset>"]
- name: available
  object:
    spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteMany, ReadWriteOnce, ReadOnlyMany], persistentVolumeReclaimPolicy: Retain, storageClassName: fast, volumeMode: Filesystem}
    status: {phase: Available}
  cells: ["x", "10Gi", "RWO,ROX,RWX", "Retain", "Available", "", "fast", "<unset>", "", "60m", "Filesystem"]
- name: bound, with a class of attributes
  object:
    spec: {capacity: {storage: 512Mi}, accessModes: [ReadWriteOncePod], persistentVolumeReclaimPolicy: Delete, storageClassName: fast, volumeAttributesClassName: gold, volumeMode: Block, claimRef: {namespace: d, name: c}}
    status: {phase: Bound}
  cells: ["x", "512Mi", "RWOP", "Delete", "Bound", "d/c", "fast", "gold", "", "60m", "Block"]
- name: failed for a reason
  object:
    spec: {capacity: {storage: '1'}, accessModes: [ReadOnlyMany], persistentVolumeReclaimPolicy: Recycle}
    status: {phase: Failed, reason: NoPlugin, message: m}
  cells: ["x", "1", "ROX", "Recycle", "Failed", "", "", "<unset>", "NoPlugin", "60m", "<unset>"]
- name: being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {capacity: {storage: 1Gi}}
    status: {phase: Released}
  cells: ["x", "1Gi", "", "", "Terminating", "", "", "<unset>", "", "60m", "<unset>"]
- name: the class of old in an annotation
  object:
    metadata: {annotations: {volume.beta.kubernetes.io/storage-class: old}}
    spec: {capacity: {storage: 1Gi}, storageClassName: new}
  cells: ["x", "1Gi", "", "", "", "", "old", "<unset>", "", "60m", "<unset>"]
- name: an access mode twice
  object: {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce, ReadWriteOnce]}}
  cells: ["x", "1Gi", "RWO", "", "", "", "", "<unset>", "", "60m", "<unset>"]
