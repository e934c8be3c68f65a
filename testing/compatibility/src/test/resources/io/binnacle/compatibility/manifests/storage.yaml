apiVersion: v1
kind: PersistentVolume
metadata:
  name: manifests-task-pv
  labels: {type: local}
spec:
  storageClassName: manual
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /mnt/data}
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: manifests-local-pv
spec:
  capacity: {storage: 100Gi}
  volumeMode: Block
  accessModes: [ReadWriteOncePod]
  persistentVolumeReclaimPolicy: Delete
  storageClassName: local-storage
  local: {path: /mnt/disks/ssd1}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/hostname, operator: In, values: [example-node]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: task-pv-claim
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 3Gi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: restored
spec:
  storageClassName: csi-hostpath-sc
  dataSource: {name: new-snapshot-test, kind: VolumeSnapshot, apiGroup: snapshot.storage.k8s.io}
  accessModes: [ReadWriteOnce]
  selector:
    matchLabels: {release: stable}
  resources:
    requests: {storage: 10Gi}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: manifests-low-latency
provisioner: csi-driver.example-vendor.example
reclaimPolicy: Retain
allowVolumeExpansion: true
mountOptions: [discard]
volumeBindingMode: WaitForFirstConsumer
parameters: {guaranteedReadWriteLatency: "true"}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: manifests-plain
provisioner: kubernetes.io/no-provisioner
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata:
  name: manifests-silver
driverName: pd.csi.storage.gke.io
parameters: {provisioned-iops: "3000"}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: manifests.csi.example.com
spec:
  podInfoOnMount: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: game-demo
data:
  player_initial_lives: "3"
  game.properties: |
    enemy.types=aliens,monsters
    player.maximum-lives=5
binaryData: {one: aGVsbG8=}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settled
data: {key: value}
immutable: true
---
apiVersion: v1
kind: Secret
metadata:
  name: mysecret
type: Opaque
data:
  username: YWRtaW4=
  password: MWYyZDFlMmU2N2Rm
---
apiVersion: v1
kind: Secret
metadata:
  name: untyped
data: {extra: YmFyCg==}
---
apiVersion: v1
kind: Secret
metadata:
  name: secret-basic-auth
type: kubernetes.io/basic-auth
data: {username: YWRtaW4=, password: dDBwLVNlY3JldA==}
