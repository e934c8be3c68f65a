# Source of the rules: ValidateValidatingAdmissionPolicyBinding and its update
# in pkg/apis/admissionregistration/validation of Kubernetes 1.36.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: x, resourceVersion: '1'}
  spec:
    policyName: p
    validationActions: [Deny]
create:
- change: {}
- change: {/spec/policyName: ''}
  errors:
  - "spec.policyName: Required value"
- change: {/spec/policyName: A_}
  errors:
  - "spec.policyName: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/paramRef: {}}
  errors:
  - "spec.paramRef: Required value: one of name or selector must be specified"
  - "spec.paramRef.parameterNotFoundAction: Required value"
- change: {/spec/paramRef: {name: a/b, selector: {}, parameterNotFoundAction: x}}
  errors:
  - "spec.paramRef.name: Invalid value: \"a/b\": may not contain '/'"
  - "spec.paramRef.name: Forbidden: name and selector are mutually exclusive"
  - "spec.paramRef.selector: Forbidden: name and selector are mutually exclusive"
  - "spec.paramRef.parameterNotFoundAction: Unsupported value: \"x\": supported values: \"Deny\", \"Allow\""
- change: {/spec/paramRef: {selector: {matchLabels: {a b: c}}, parameterNotFoundAction: Allow}}
  errors:
  - "spec.paramRef.selector.matchLabels: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/matchResources: {matchPolicy: x}}
  errors:
  - "spec.matchResources.matchPolicy: Unsupported value: \"x\": supported values: \"Equivalent\", \"Exact\""
- change: {/spec/matchResources: {resourceRules: [{operations: [x]}]}}
  errors:
  - "spec.matchResources.resourceRules[0].operations[0]: Unsupported value: \"x\": supported values: \"*\", \"CONNECT\", \"CREATE\", \"DELETE\", \"UPDATE\""
  - "spec.matchResources.resourceRules[0].apiGroups: Required value"
  - "spec.matchResources.resourceRules[0].apiVersions: Required value"
  - "spec.matchResources.resourceRules[0].resources: Required value"
- change: {/spec/matchResources: {objectSelector: {matchExpressions: [{key: a, operator: In}]}}}
  errors:
  - "spec.matchResources.objectSelector.matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'"
- change: {/spec/validationActions: []}
  errors:
  - "spec.validationActions: Required value: at least one validation action is required"
- change: {/spec/validationActions: [x, Deny, Deny]}
  errors:
  - "spec.validationActions[0]: Unsupported value: \"x\": supported values: \"Audit\", \"Deny\", \"Warn\""
  - "spec.validationActions[2]: Duplicate value: \"Deny\""
- change: {/spec/validationActions: [Deny, Warn]}
  errors:
  - "spec.validationActions: Invalid value: [\"Deny\",\"Warn\"]: must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)"
- change: {/spec/validationActions: [Audit, Warn]}
- kubernetes: "1.37"
  change: {/spec: {paramRef: {name: a}}}
  errors:
  - "spec.paramRef.parameterNotFoundAction: Required value"
  - "spec.policyName: Required value"
  - "spec.validationActions: Required value"
update:
- change: {/spec/policyName: ''}
  errors:
  - "spec.policyName: Required value"
- change: {/spec/policyName: q}
