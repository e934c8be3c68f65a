# What node.txt asks about.
- {apiVersion: v1, kind: Namespace, metadata: {name: a}}
- {apiVersion: v1, kind: Namespace, metadata: {name: b}}
- {apiVersion: v1, kind: Node, metadata: {name: n1}}
- {apiVersion: v1, kind: Node, metadata: {name: n2}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: volume}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    claimRef: {namespace: a, name: claim}
    csi: {driver: d, volumeHandle: v, nodeStageSecretRef: {namespace: a, name: volume}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: unbound}
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: d, volumeHandle: w}}
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: {name: attached}
  spec: {attacher: d, nodeName: n1, source: {persistentVolumeName: volume}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: slice}
  spec: {driver: d.example.com, nodeName: n1, pool: {name: p, generation: 1, resourceSliceCount: 1}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: a}
  spec:
    nodeName: n1
    serviceAccountName: runner
    imagePullSecrets: [{name: pull}]
    initContainers:
      - {name: i, image: i, env: [{name: E, valueFrom: {secretKeyRef: {name: init, key: k}}}]}
    containers:
      - name: c
        image: i
        env:
          - {name: S, valueFrom: {secretKeyRef: {name: env, key: k}}}
          - {name: C, valueFrom: {configMapKeyRef: {name: env-config, key: k}}}
        envFrom: [{secretRef: {name: env-from}}]
        resources: {claims: [{name: device}]}
    resourceClaims: [{name: device, resourceClaimName: device}]
    volumes:
      - {name: secret, secret: {secretName: mounted}}
      - {name: config, configMap: {name: config}}
      - {name: projected, projected: {sources: [{secret: {name: projected}}, {serviceAccountToken: {path: token}}]}}
      - {name: csi, csi: {driver: d, nodePublishSecretRef: {name: csi}}}
      - {name: claim, persistentVolumeClaim: {claimName: claim}}
      - name: scratch
        ephemeral:
          volumeClaimTemplate:
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: free, namespace: a}
  spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: unused}}]}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: mirror, namespace: a, annotations: {kubernetes.io/config.mirror: x}}
  spec:
    nodeName: n1
    containers: [{name: c, image: i, envFrom: [{secretRef: {name: mirrored}}]}]
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, namespace: a}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: claim, namespace: a}
  spec: {accessModes: [ReadWriteOnce], volumeName: volume, resources: {requests: {storage: 1Gi}}}
