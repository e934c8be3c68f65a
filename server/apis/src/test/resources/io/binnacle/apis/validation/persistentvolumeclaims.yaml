# Source of the rules: ValidatePersistentVolumeClaim and its updates in pkg/apis/core/validation of
# Kubernetes 1.36.
base:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: x, namespace: default}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
create:
- change: {/spec/accessModes: []}
  errors: ["spec.accessModes: Required value: at least 1 access mode is required"]
- change: {/spec/accessModes: [x, ReadWriteOncePod, ReadOnlyMany]}
  errors:
  - "spec.accessModes: Unsupported value: \"x\": supported values: \"ReadOnlyMany\", \"ReadWriteMany\", \"ReadWriteOnce\", \"ReadWriteOncePod\""
  - "spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes"
- change: {/spec/accessModes: [ReadWriteOncePod, ReadWriteOncePod]}
- change: {/spec/resources: {}}
  errors: ["spec.resources[storage]: Required value"]
- change: {/spec/resources/requests/storage: "0"}
  errors: ["spec.resources[storage]: Invalid value: \"0\": must be greater than zero"]
- change: {/spec/resources/requests/storage: -1Gi}
  errors: ["spec.resources[storage]: Invalid value: \"-1Gi\": must be greater than zero"]
- change: {/spec/selector: {matchExpressions: [{key: a, operator: In}]}}
  errors: ["spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'"]
- change: {/spec/selector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}}
  errors: ["spec.selector.matchExpressions[0].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'"]
- change: {/spec/selector: {matchExpressions: [{key: a, operator: X}]}}
  errors: ["spec.selector.matchExpressions[0].operator: Invalid value: \"X\": not a valid selector operator"]
- change: {/spec/storageClassName: ""}
- change: {/spec/volumeMode: x}
  errors: ["spec.volumeMode: Unsupported value: \"x\": supported values: \"Block\", \"Filesystem\""]
- change: {/spec/dataSource: {kind: PersistentVolumeClaim, name: ""}}
  errors: ["spec.dataSource.name: Required value"]
- change: {/spec/dataSource: {kind: Pod, name: a}}
  errors: ["spec.dataSource: Invalid value: \"Pod\": must be 'PersistentVolumeClaim' when referencing the default apiGroup"]
- change: {/spec/dataSourceRef: {apiGroup: a.b, kind: "", name: a}}
  errors: ["spec.dataSourceRef.kind: Required value"]
- change: {/spec/dataSourceRef: {apiGroup: a.b, kind: X, name: a, namespace: a.b}}
  errors: ["spec.dataSourceRef.namespace: Invalid value: \"a.b\": must not contain dots"]
- change: {/spec/dataSource: {apiGroup: a.b, kind: X, name: a}, /spec/dataSourceRef: {apiGroup: a.b, kind: X, name: b}}
  errors: ["spec: Invalid value: {}: must match dataSourceRef"]
- change: {/spec/dataSource: {apiGroup: a.b, kind: X, name: a}, /spec/dataSourceRef: {apiGroup: a.b, kind: X, name: a, namespace: other}}
  errors: ["spec: Invalid value: {}: may not be specified when dataSourceRef.namespace is specified"]
update:
- change: {/spec/volumeName: v}
- change: {/spec/storageClassName: c}
- from: {/status/phase: Bound, /spec/volumeName: v}
  change: {/spec/resources/requests/storage: 2Gi}
- from: {/status: {phase: Bound, capacity: {storage: 1Gi}}, /spec/resources/requests/storage: 3Gi}
  change: {/spec/resources/requests/storage: 2Gi}
- from: {/status: {phase: Bound, capacity: {storage: 1Gi}}}
  change: {/spec/resources/requests/storage: 500Mi}
  errors: ["spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"]
- change: {/spec/accessModes: [ReadWriteMany]}
  errors: ["spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n@@ -1,6 +1,6 @@\n {\n  \"AccessModes\": [\n-  \"ReadWriteOnce\"\n+  \"ReadWriteMany\"\n  ],\n  \"Selector\": null,\n  \"Resources\": {\n"]
- change: {/spec/resources/requests/storage: 2Gi}
  errors: ["spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n@@ -6,7 +6,7 @@\n  \"Resources\": {\n   \"Limits\": null,\n   \"Requests\": {\n-   \"storage\": \"1Gi\"\n+   \"storage\": \"2Gi\"\n   }\n  },\n  \"VolumeName\": \"\",\n"]
- from: {/spec/volumeAttributesClassName: a, /status: {phase: Bound, currentVolumeAttributesClassName: a}}
  change: {/spec/volumeAttributesClassName: ""}
  errors: ["spec.volumeAttributesClassName: Forbidden: update to empty string is forbidden when status.currentVolumeAttributesClassName is not nil"]
- from: {/spec/volumeAttributesClassName: a, /status: {phase: Bound, currentVolumeAttributesClassName: a}}
  change: {/spec/volumeAttributesClassName: null}
  errors: ["spec.volumeAttributesClassName: Forbidden: update to nil is forbidden when status.currentVolumeAttributesClassName is not nil"]
- from: {/metadata/annotations: {volume.beta.kubernetes.io/storage-class: a}}
  change: {/metadata/annotations: {volume.beta.kubernetes.io/storage-class: b}}
  errors: ["metadata.annotations.volume.beta.kubernetes.io/storage-class: Invalid value: \"b\": field is immutable"]
status:
- change: {/status/capacity: {storage: -1}}
  errors: ["status.capacity[storage]: Invalid value: -1: must be a valid resource quantity"]
- change: {/status/allocatedResources: {cpu: 1}}
  errors: ["status.allocatedResources: Unsupported value: \"cpu\": supported values: \"storage\""]
- change: {/status/allocatedResourceStatuses: {storage: X}}
  errors: ["status.allocatedResourceStatuses: Unsupported value: \"storage\": supported values: \"ControllerResizeInProgress\", \"ControllerResizeInfeasible\", \"NodeResizeInProgress\", \"NodeResizeInfeasible\", \"NodeResizePending\""]
