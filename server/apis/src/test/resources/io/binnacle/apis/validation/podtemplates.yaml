# Source of the rules: ValidatePodTemplate and ValidatePodTemplateUpdate in pkg/apis/core/validation
# of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: PodTemplate
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - {name: c, image: i}
create:
- change: {}
- change: {/template/spec/containers/0/name: A}
  errors:
  - "template.spec.containers[0].name: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/template/spec/containers: []}
  errors:
  - "template.spec.containers: Required value"
- change: {/template/metadata/labels: {a b: c}, /template/metadata/annotations: {a b: c}}
  errors:
  - "template.labels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "template.annotations: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/template/spec/ephemeralContainers: [{name: e, image: i}]}
  errors:
  - "template.spec.ephemeralContainers: Forbidden: ephemeral containers not allowed in pod template"
- change: {/template/spec/restartPolicy: Never}
- change: {/template/spec/restartPolicy: x}
  errors:
  - "template.spec.restartPolicy: Unsupported value: \"x\": supported values: \"Always\", \"OnFailure\", \"Never\""
- change: {/template/spec/volumes: [{name: v, image: {}}]}
- kubernetes: "1.37"
  change: {/template/spec/volumes: [{name: v, image: {}}]}
  errors:
  - "template.spec.volumes[0].image.reference: Required value"
update:
- change: {/template/spec/containers/0/image: j}
- change: {/template/spec/containers/0/image: ' '}
- change: {/template/spec/containers/0/name: A}
  errors:
  - "template.spec.containers[0].name: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- kubernetes: "1.37"
  from: {/template/spec/volumes: [{name: v, image: {}}]}
  change: {/template/spec/containers/0/image: j}
- kubernetes: "1.37"
  from: {/template/spec/containers/0/securityContext: {capabilities: {add: [CAP_SYS_ADMIN]}}}
  change: {/template/spec/containers/0/securityContext/allowPrivilegeEscalation: false}
