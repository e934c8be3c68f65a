# Valid objects in addition to those of the suite api-differential, for fields that depend on other fields.
objects:
- apiVersion: v1
  kind: Pod
  spec:
    containers: [{name: app, image: a, restartPolicy: Never}]
    resourceClaims: [{name: a, resourceClaimName: a}]
    volumes: [{name: a, emptyDir: {}}, {name: block, persistentVolumeClaim: {claimName: a}}]
- {apiVersion: v1, kind: PersistentVolume, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, spec: {}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, spec: {driver: example.com, pool: &pool {name: a, resourceSliceCount: 1}}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, spec: {driver: example.com, pool: *pool, allNodes: true}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, spec: {driver: example.com, pool: *pool, perDeviceNodeSelection: true}}
