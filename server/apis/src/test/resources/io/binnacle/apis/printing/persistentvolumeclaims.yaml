resource: persistentvolumeclaims
apiVersion: v1
kind: PersistentVolumeClaim
rows:
- name: waits for a volume
  object:
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: fast, volumeMode: Filesystem}
    status: {phase: Pending}
  cells: ["x", "Pending", "", "", "", "fast", "<unset>", "60m", "Filesystem"]
- name: bound
  object:
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: fast, volumeAttributesClassName: gold, volumeMode: Block, volumeName: pv-1}
    status: {phase: Bound, accessModes: [ReadOnlyMany, ReadWriteOnce], capacity: {storage: 8Gi}}
  cells: ["x", "Bound", "pv-1", "8Gi", "RWO,ROX", "fast", "gold", "60m", "Block"]
- name: bound without a capacity
  object:
    spec: {resources: {requests: {storage: 5Gi}}, volumeName: pv-1}
    status: {phase: Lost}
  cells: ["x", "Lost", "pv-1", "0", "", "", "<unset>", "60m", "<unset>"]
- name: being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {volumeName: pv-1}
    status: {phase: Bound}
  cells: ["x", "Terminating", "pv-1", "0", "", "", "<unset>", "60m", "<unset>"]
- name: the class of old in an annotation
  object:
    metadata: {annotations: {volume.beta.kubernetes.io/storage-class: old}}
    spec: {storageClassName: new}
  cells: ["x", "", "", "", "", "old", "<unset>", "60m", "<unset>"]
