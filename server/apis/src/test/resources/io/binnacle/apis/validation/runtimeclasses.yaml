# Source of the rules: ValidateRuntimeClass in pkg/apis/node/validation of Kubernetes 1.36.
base:
  apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  metadata: {name: x}
  handler: a
create:
- change: {/handler: ""}
  errors: ["handler: Required value"]
- change: {/overhead: {podFixed: {cpu: "-1"}}}
  errors: ["overhead.limits[cpu]: Invalid value: \"-1\": must be greater than or equal to 0"]
- change: {/scheduling: {tolerations: [{key: a, operator: Exists, value: b}]}}
  errors: ["scheduling.tolerations[0].operator: Invalid value: \"b\": value must be empty when `operator` is 'Exists'"]
- change: {/scheduling: {tolerations: [{operator: Exists}, {operator: Exists}]}}
  errors: ["scheduling.tolerations[1]: Duplicate value: {\"Key\":\"\",\"Operator\":\"Exists\",\"Value\":\"\",\"Effect\":\"\",\"TolerationSeconds\":null}"]
- kubernetes: "1.37"
  change: {/handler: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, /scheduling/tolerations: [{operator: X, key: a}]}
  errors:
  - "scheduling.tolerations[0].operator: Unsupported value: \"X\": supported values: \"Equal\", \"Exists\""
  - "handler: Invalid value: \"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\": must be no more than 63 bytes"
- kubernetes: "1.35"
  change: {/handler: ""}
  errors:
  - "handler: Invalid value: \"\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- kubernetes: "1.34"
  change: {/scheduling: {tolerations: [{key: a, effect: NoSchedule, tolerationSeconds: 1}]}}
  errors:
  - "scheduling.tolerations.tolerations[0].effect: Invalid value: \"NoSchedule\": effect must be 'NoExecute' when `tolerationSeconds` is set"
update:
- change: {/handler: b}
  errors: ["handler: Invalid value: \"b\": field is immutable"]
- change: {/handler: ''}
  errors:
  - "handler: Required value"
  - "handler: Invalid value: \"\": field is immutable"
- change: {/handler: B_}
  errors:
  - "handler: Invalid value: \"B_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "handler: Invalid value: \"B_\": field is immutable"
- kubernetes: "1.37"
  change: {/handler: a.b}
  errors:
  - "handler: Invalid value: \"a.b\": must not contain dots"
  - "handler: Invalid value: null: field is immutable"
- kubernetes: "1.37"
  change: {/handler: ""}
  errors:
  - "handler: Invalid value: null: field is immutable"
  - "handler: Required value"
