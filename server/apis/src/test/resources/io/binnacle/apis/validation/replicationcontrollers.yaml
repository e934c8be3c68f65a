# Source of the rules: ValidateReplicationController, ValidateReplicationControllerUpdate and
# ValidateReplicationControllerStatusUpdate in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: ReplicationController
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  spec:
    replicas: 1
    selector: {a: b}
    template:
      metadata:
        labels: {a: b}
      spec:
        containers:
        - {name: c, image: i}
create:
- change: {}
- change: {/spec/replicas: -1}
  errors:
  - "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/minReadySeconds: -1}
  errors:
  - "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/selector: {}}
- change: {/spec/selector: {a: c}}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/selector: {a b: c}}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/template: null}
  errors:
  - "spec.template: Required value"
- change: {/spec/template/spec/restartPolicy: Never}
  errors:
  - "spec.template.spec.restartPolicy: Unsupported value: \"Never\": supported values: \"Always\""
- change: {/spec/template/spec/activeDeadlineSeconds: 5}
  errors:
  - "spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicationController is not Supported"
- change: {/spec/template/spec/containers/0/name: A}
  errors:
  - "spec.template.spec.containers[0].name: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/template/spec/volumes: [{name: v, gcePersistentDisk: {pdName: p}}], /spec/replicas: 2}
- kubernetes: "1.37"
  change: {/spec: {replicas: -1, minReadySeconds: -1}}
  errors:
  - "spec.selector: Required value"
  - "spec.template: Required value"
  - "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
  - "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0"
update:
- change: {/spec/replicas: -1}
  errors:
  - "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/selector: {a: c}}
  errors:
  - "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template `labels`"
- change: {/spec/template/spec/containers/0/image: j}
status:
- change: {/status: {replicas: 1, fullyLabeledReplicas: 2, readyReplicas: 2, availableReplicas: 3}}
  errors:
  - "status.fullyLabeledReplicas: Invalid value: 2: cannot be greater than status.replicas"
  - "status.readyReplicas: Invalid value: 2: cannot be greater than status.replicas"
  - "status.availableReplicas: Invalid value: 3: cannot be greater than status.replicas"
  - "status.availableReplicas: Invalid value: 3: cannot be greater than readyReplicas"
- change: {/status: {replicas: -1, fullyLabeledReplicas: -1, readyReplicas: -1, availableReplicas: -1, observedGeneration: -1}}
  errors:
  - "status.replicas: Invalid value: -1: must be greater than or equal to 0"
  - "status.fullyLabeledReplicas: Invalid value: -1: must be greater than or equal to 0"
  - "status.readyReplicas: Invalid value: -1: must be greater than or equal to 0"
  - "status.availableReplicas: Invalid value: -1: must be greater than or equal to 0"
  - "status.observedGeneration: Invalid value: -1: must be greater than or equal to 0"
- change: {/status: {replicas: 3, readyReplicas: 1, availableReplicas: 2}}
  errors:
  - "status.availableReplicas: Invalid value: 2: cannot be greater than readyReplicas"
