# What kube-apiserver 1.36 says of ReplicaSets: ValidateReplicaSet, ValidateReplicaSetUpdate,
# ValidateReplicaSetStatusUpdate in pkg/apis/apps/validation.
base:
  apiVersion: apps/v1
  kind: ReplicaSet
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
  - "spec.selector: Invalid value: {}: empty selector is invalid for deployment"
- change: {/spec/selector/matchLabels/a: z}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/selector/matchExpressions: [{key: a, operator: In}]}
  errors:
  - "spec.selector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"a\":\"b\"},\"matchExpressions\":[{\"key\":\"a\",\"operator\":\"In\"}]}: invalid label selector"
- change: {/spec/selector: {matchLabels: {a b: c d}}}
  errors:
  - "spec.selector.matchLabels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.selector.matchLabels: Invalid value: \"c d\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"a b\":\"c d\"}}: invalid label selector"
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
  - "spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported"
- change: {/spec/template/spec/containers/0/name: X}
  errors:
  - "spec.template.spec.containers[0].name: Invalid value: \"X\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/template/metadata/labels/a b: c}
  errors:
  - "spec.template.labels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/template/metadata/annotations: {a b: c}}
  errors:
  - "spec.template.annotations: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/template/spec/ephemeralContainers: [{name: e, image: i}]}
  errors:
  - "spec.template.spec.ephemeralContainers: Forbidden: ephemeral containers not allowed in pod template"
update:
- change: {}
- change: {/spec/selector/matchLabels: {z: z}}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
  - "spec.selector: Invalid value: {\"matchLabels\":{\"z\":\"z\"}}: field is immutable"
- change: {/spec/template/spec/containers/0/image: other}
- change: {/spec/minReadySeconds: -3}
  errors:
  - "spec.minReadySeconds: Invalid value: -3: must be greater than or equal to 0"
status:
- change: {/status: {replicas: 1, readyReplicas: 2, availableReplicas: 3, fullyLabeledReplicas: 2}}
  errors:
  - "status.fullyLabeledReplicas: Invalid value: 2: cannot be greater than status.replicas"
  - "status.readyReplicas: Invalid value: 2: cannot be greater than status.replicas"
  - "status.availableReplicas: Invalid value: 3: cannot be greater than status.replicas"
  - "status.availableReplicas: Invalid value: 3: cannot be greater than readyReplicas"
