# Source of the rules: ValidateMutatingAdmissionPolicy and ValidateMutatingAdmissionPolicyUpdate
# in pkg/apis/admissionregistration/validation of Kubernetes 1.36.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata: {name: x, resourceVersion: '1'}
  spec:
    matchConstraints:
      resourceRules:
      - operations: [CREATE]
        apiGroups: ['']
        apiVersions: [v1]
        resources: [pods]
    reinvocationPolicy: Never
    mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: {expression: 'Object{}'}
create:
- change: {}
- change: {/spec/mutations: []}
  errors:
  - "spec.mutations: Required value: mutations must contain at least one item"
- change: {/spec/mutations/0/patchType: ''}
  errors:
  - "spec.mutations[0].patchType: Required value"
- change: {/spec/mutations/0/patchType: x}
  errors:
  - "spec.mutations[0].patchType: Unsupported value: \"x\": supported values: \"ApplyConfiguration\", \"JSONPatch\""
- change: {/spec/mutations/0/patchType: JSONPatch}
  errors:
  - "spec.mutations[0].jsonPatch: Required value: must be specified when patchType is JSONPatch"
  - "spec.mutations[0].applyConfiguration: Invalid value: \"{applyConfiguration}\": must not be specified when patchType is JSONPatch"
- change: {/spec/mutations/0/applyConfiguration: null}
  errors:
  - "spec.mutations[0].applyConfiguration: Required value: must be specified when patchType is ApplyConfiguration"
- change: {/spec/mutations/0/applyConfiguration/expression: ' '}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Required value"
- change: {/spec/mutations/0: {patchType: JSONPatch, jsonPatch: {expression: ''}}}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Required value"
- change: {/spec/mutations/0: {patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "remove", path: "/a"}]'}, applyConfiguration: {expression: 'Object{}'}}}
  errors:
  - "spec.mutations[0].applyConfiguration: Invalid value: \"{applyConfiguration}\": must not be specified when patchType is JSONPatch"
- change: {/spec/mutations/0/jsonPatch: {expression: '[]'}}
  errors:
  - "spec.mutations[0].jsonPatch: Invalid value: \"{jsonPatch}\": must not be specified when patchType is ApplyConfiguration"
- change: {/spec/matchConstraints/resourceRules/0/operations: [DELETE]}
  errors:
  - "spec.matchConstraints.resourceRules.operations: Unsupported value: \"DELETE\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"UPDATE\""
- change: {/spec/reinvocationPolicy: ''}
  errors:
  - "spec.reinvocationPolicy: Required value"
- change: {/spec/reinvocationPolicy: x}
  errors:
  - "spec.reinvocationPolicy: Unsupported value: \"x\": supported values: \"IfNeeded\", \"Never\""
- change: {/spec/failurePolicy: x}
  errors:
  - "spec.failurePolicy: Unsupported value: \"x\": supported values: \"Fail\", \"Ignore\""
- change: {/spec/paramKind: {apiVersion: '', kind: ''}}
  errors:
  - "spec.paramKind.apiVersion: Required value"
  - "spec.paramKind.kind: Required value"
- change: {/spec/paramKind: {apiVersion: a/b/c, kind: A_}}
  errors:
  - "spec.paramKind.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string: a/b/c"
  - "spec.paramKind.kind: Invalid value: \"A_\": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/matchConstraints: null}
  errors:
  - "spec.matchConstraints: Required value"
- change: {/spec/matchConstraints/resourceRules: []}
  errors:
  - "spec.matchConstraints.resourceRules: Required value"
- change: {/spec/matchConstraints/matchPolicy: x}
  errors:
  - "spec.matchConstraints.matchPolicy: Unsupported value: \"x\": supported values: \"Equivalent\", \"Exact\""
- change: {/spec/matchConstraints/resourceRules/0/operations: []}
  errors:
  - "spec.matchConstraints.resourceRules[0].operations: Required value"
- change: {/spec/matchConstraints/resourceRules/0/operations: [x]}
  errors:
  - "spec.matchConstraints.resourceRules[0].operations[0]: Unsupported value: \"x\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"DELETE\", \"UPDATE\""
  - "spec.matchConstraints.resourceRules.operations: Unsupported value: \"x\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"UPDATE\""
- change: {/spec/matchConstraints/resourceRules/0/operations: ['*', CREATE]}
  errors:
  - "spec.matchConstraints.resourceRules[0].operations: Invalid value: [\"*\",\"CREATE\"]: if '*' is present, must not specify other operations"
- change: {/spec/matchConstraints/resourceRules/0/operations: [CREATE, CONNECT]}
- change: {/spec/matchConstraints/resourceRules/0/resourceNames: [a, a, b/c]}
  errors:
  - "spec.matchConstraints.resourceRules[0].resourceNames[1]: Duplicate value: \"a\""
  - "spec.matchConstraints.resourceRules[0].resourceNames[2]: Invalid value: \"b/c\": may not contain '/'"
- change: {/spec/matchConstraints/resourceRules/0/scope: x}
  errors:
  - "spec.matchConstraints.resourceRules[0].scope: Unsupported value: \"x\": supported values: \"*\", \"Cluster\", \"Namespaced\""
- change: {/spec/matchConstraints/excludeResourceRules: [{operations: [x]}]}
  errors:
  - "spec.matchConstraints.excludeResourceRules[0].operations[0]: Unsupported value: \"x\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"DELETE\", \"UPDATE\""
  - "spec.matchConstraints.excludeResourceRules[0].apiGroups: Required value"
  - "spec.matchConstraints.excludeResourceRules[0].apiVersions: Required value"
  - "spec.matchConstraints.excludeResourceRules[0].resources: Required value"
- change: {/spec/matchConditions: [{name: '', expression: ''}, {name: a b, expression: 'true'}, {name: c, expression: 'true'}, {name: c, expression: 'true'}]}
  errors:
  - "spec.matchConditions[0].expression: Required value"
  - "spec.matchConditions[0].name: Required value"
  - "spec.matchConditions[1].name: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.matchConditions[3].name: Duplicate value: \"c\""
- change: {/spec/variables: [{name: '', expression: ''}, {name: '1', expression: '1'}, {name: for, expression: '1'}]}
  errors:
  - "spec.variables[0].name: Required value: name is not specified"
  - "spec.variables[0].expression: Required value: expression is not specified"
  - "spec.variables[1].name: Invalid value: \"1\": must be a valid CEL identifier"
  - "spec.variables[2].name: Invalid value: \"for\": must be a valid CEL identifier"
- change: {/spec/variables: [{name: a, expression: '1'}, {name: a, expression: '1'}]}
- change: {/spec/matchConstraints/namespaceSelector: {matchLabels: {a b: c}}}
  errors:
  - "spec.matchConstraints.namespaceSelector.matchLabels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
update:
- change: {/spec/mutations: []}
  errors:
  - "spec.mutations: Required value: mutations must contain at least one item"
- change: {/metadata/labels: {a: b}}
