# What kube-apiserver 1.36 says of StatefulSets: ValidateStatefulSet, ValidateStatefulSetUpdate,
# ValidateStatefulSetStatusUpdate in pkg/apis/apps/validation.
base:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: x, namespace: default}
  spec:
    selector: {matchLabels: {a: b}}
    template:
      metadata: {labels: {a: b}}
      spec: {containers: [{name: c, image: nginx}]}
create:
- change: {}
- change: {/spec/replicas: -1}
  errors:
  - "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/minReadySeconds: -1}
  errors:
  - "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/selector: null}
  errors:
  - "spec.selector: Required value"
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/selector: {}}
  errors:
  - "spec.selector: Invalid value: {}: empty selector is invalid for statefulset"
- change: {/spec/selector/matchLabels/a: z}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/selector/matchExpressions: [{key: a, operator: In}]}
  errors:
  - "spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"a\":\"b\"},\"matchExpressions\":[{\"key\":\"a\",\"operator\":\"In\"}]}"
- change: {/spec/selector: {matchLabels: {a b: c d}}}
  errors:
  - "spec.selector.matchLabels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.selector.matchLabels: Invalid value: \"c d\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"a b\":\"c d\"}}"
- change: {/spec/template: null}
  errors:
  - "spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`"
  - "spec.template.spec.containers: Required value"
- change: {/spec: null}
  errors:
  - "spec.selector: Required value"
  - "spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`"
  - "spec.template.spec.containers: Required value"
- change: {/spec/template/spec/restartPolicy: Never}
  errors:
  - "spec.template.spec.restartPolicy: Unsupported value: \"Never\": supported values: \"Always\""
- change: {/spec/template/spec/activeDeadlineSeconds: 5}
  errors:
  - "spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in StatefulSet is not Supported"
- change: {/spec/template/spec/containers/0/name: X}
  errors:
  - "spec.template.spec.containers[0].name: Invalid value: \"X\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/template/metadata/labels/a b: c}
  errors:
  - "spec.template.labels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.template.labels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/template/metadata/annotations: {a b: c}}
  errors:
  - "spec.template.annotations: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.template.annotations: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/template/spec/ephemeralContainers: [{name: e, image: i}]}
  errors:
  - "spec.template.spec.ephemeralContainers: Forbidden: ephemeral containers not allowed in pod template"
- change: {/spec/podManagementPolicy: x}
  errors:
  - "spec.podManagementPolicy: Invalid value: \"x\": must be 'OrderedReady' or 'Parallel'"
- change: {/spec/updateStrategy: {type: x}}
  errors:
  - "spec.updateStrategy: Invalid value: {\"Type\":\"x\",\"RollingUpdate\":null}: must be 'RollingUpdate' or 'OnDelete'"
- change: {/spec/updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}
  errors:
  - "spec.updateStrategy.rollingUpdate: Invalid value: {\"Partition\":1,\"MaxUnavailable\":null}: only allowed for updateStrategy 'RollingUpdate'"
- change: {/spec/updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: -1}}}
  errors:
  - "spec.updateStrategy.rollingUpdate.partition: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/persistentVolumeClaimRetentionPolicy: {whenDeleted: x, whenScaled: "y"}}
  errors:
  - "spec.persistentVolumeClaimRetentionPolicy.whenDeleted: Unsupported value: \"x\": supported values: \"Retain\", \"Delete\""
  - "spec.persistentVolumeClaimRetentionPolicy.whenScaled: Unsupported value: \"y\": supported values: \"Retain\", \"Delete\""
- change: {/spec/ordinals: {start: -1}}
  errors:
  - "spec.ordinals.start: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/serviceName: A.b}
  errors:
  - "spec.serviceName: Invalid value: \"A.b\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], /spec/template/spec/containers/0/volumeMounts: [{name: d, mountPath: /d}]}
- change: {/spec/volumeClaimTemplates: [{metadata: {name: d}, spec: {resources: {requests: {storage: '0'}}}}]}
  errors:
  - "spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required"
  - "spec.volumeClaimTemplates[0].spec.resources[storage]: Invalid value: \"0\": must be greater than zero"
- change: {/spec/template/spec/hostname: Bad_}
- kubernetes: "1.37"
  change: {/spec/updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}
  errors:
  - "spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: 0: cannot be 0"
- kubernetes: "1.37"
  change: {/spec/updateStrategy: {type: Recreate}}
  errors:
  - "spec.updateStrategy: Invalid value: {\"Type\":\"Recreate\",\"RollingUpdate\":null}: must be 'RollingUpdate' or 'OnDelete'"
update:
- change: {}
- change: {/spec/replicas: 5, /spec/minReadySeconds: 1}
- change: {/spec/podManagementPolicy: Parallel}
  errors:
  - "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
- change: {/spec/serviceName: s}
  errors:
  - "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
- change: {/spec/selector/matchLabels: {z: z}}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
  - "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
- change: {/spec/template/spec/containers/0/name: X}
  errors:
  - "spec.template.spec.containers[0].name: Invalid value: \"X\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- kubernetes: "1.37"
  change: {/spec/serviceName: s, /spec/podManagementPolicy: Parallel, /spec/selector: {matchExpressions: [{key: a, operator: Exists}]}}
  errors:
  - "spec.selector: Invalid value: {\"matchExpressions\":[{\"key\":\"a\",\"operator\":\"Exists\"}]}: field is immutable"
  - "spec.serviceName: Invalid value: \"s\": field is immutable"
  - "spec.podManagementPolicy: Invalid value: \"Parallel\": field is immutable"
- kubernetes: "1.37"
  change: {/spec/volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}
  errors:
  - "spec.volumeClaimTemplates: Invalid value: [{\"name\":\"d\",\"Spec\":{\"AccessModes\":[\"ReadWriteOnce\"],\"Selector\":null,\"Resources\":{\"Limits\":null,\"Requests\":{\"storage\":\"1Gi\"}},\"VolumeName\":\"\",\"StorageClassName\":null,\"VolumeMode\":\"Filesystem\",\"DataSource\":null,\"DataSourceRef\":null,\"VolumeAttributesClassName\":null},\"Status\":{\"Phase\":\"Pending\",\"AccessModes\":null,\"Capacity\":null,\"Conditions\":null,\"AllocatedResources\":null,\"AllocatedResourceStatuses\":null,\"CurrentVolumeAttributesClassName\":null,\"ModifyVolumeStatus\":null,\"HealthStatus\":null}}]: field is immutable"
status:
- change: {/status: {replicas: 1, currentReplicas: 2, availableReplicas: 1}}
  errors:
  - "status.currentReplicas: Invalid value: 2: cannot be greater than status.replicas"
  - "status.availableReplicas: Invalid value: 1: cannot be greater than status.readyReplicas"
