# Source: the answers of Kubernetes 1.36 to expressions of the kind.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: x, resourceVersion: '1'}
  spec:
    failurePolicy: Fail
    matchConstraints:
      matchPolicy: Equivalent
      namespaceSelector: {}
      objectSelector: {}
      resourceRules:
      - operations: [CREATE]
        apiGroups: ['']
        apiVersions: [v1]
        resources: [pods]
        scope: '*'
    validations:
    - {expression: object.spec.replicas > 1}
create:
- change: {}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.spec.replicas > 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.spec.replicas > 1\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.spec.replicas > 1"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.spec.replicas > 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.foo.bar == 'a' && oldObject == null"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.foo.bar == 'a' && oldObject == null"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.foo.bar == 'a' && oldObject == null\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.foo.bar == 'a' && oldObject == null"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.foo.bar == 'a' && oldObject == null"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.userInfo.username == 'a'"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.userInfo.username == 'a'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.userInfo.username == 'a'\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.userInfo.username == 'a'"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.userInfo.username == 'a'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.userInfo.foo == 'a'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.userInfo.foo == 'a'\": compilation failed: ERROR: <input>:1:17: undefined field 'foo'\n | request.userInfo.foo == 'a'\n | ................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.userInfo.foo == 'a'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.userInfo.foo == 'a'\": compilation failed: ERROR: <input>:1:17: undefined field 'foo'\n | request.userInfo.foo == 'a'\n | ................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.userInfo.foo == 'a'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.userInfo.foo == 'a'\": compilation failed: ERROR: <input>:1:17: undefined field 'foo'\n | request.userInfo.foo == 'a'\n | ................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.userInfo.foo == 'a'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.userInfo.foo == 'a'\": compilation failed: ERROR: <input>:1:17: undefined field 'foo'\n | request.userInfo.foo == 'a'\n | ................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.operation == 1"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.operation == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.operation == 1"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.operation == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.kind.group == '' && request.options.x == 1"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.kind.group == '' && request.options.x == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.kind.group == '' && request.options.x == 1\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.kind.group == '' && request.options.x == 1"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.kind.group == '' && request.options.x == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.dryRun"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.dryRun"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.dryRun\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.dryRun"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.dryRun"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.foo"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.foo\": compilation failed: ERROR: <input>:1:8: undefined field 'foo'\n | request.foo\n | .......^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.foo"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.foo\": compilation failed: ERROR: <input>:1:8: undefined field 'foo'\n | request.foo\n | .......^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.foo"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.foo\": compilation failed: ERROR: <input>:1:8: undefined field 'foo'\n | request.foo\n | .......^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.foo"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.foo\": compilation failed: ERROR: <input>:1:8: undefined field 'foo'\n | request.foo\n | .......^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request\": must evaluate to bool but got kubernetes.AdmissionRequest"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request\": must evaluate to one of [string null_type] but got kubernetes.AdmissionRequest"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request\": must evaluate to bool but got kubernetes.AdmissionRequest"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject.metadata.labels['a'] == 'b'"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject.metadata.labels['a'] == 'b'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject.metadata.labels['a'] == 'b'\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject.metadata.labels['a'] == 'b'"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject.metadata.labels['a'] == 'b'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject.metadata.foo == 'a'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"namespaceObject.metadata.foo == 'a'\": compilation failed: ERROR: <input>:1:25: undefined field 'foo'\n | namespaceObject.metadata.foo == 'a'\n | ........................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject.metadata.foo == 'a'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject.metadata.foo == 'a'\": compilation failed: ERROR: <input>:1:25: undefined field 'foo'\n | namespaceObject.metadata.foo == 'a'\n | ........................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject.metadata.foo == 'a'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"namespaceObject.metadata.foo == 'a'\": compilation failed: ERROR: <input>:1:25: undefined field 'foo'\n | namespaceObject.metadata.foo == 'a'\n | ........................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject.metadata.foo == 'a'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"namespaceObject.metadata.foo == 'a'\": compilation failed: ERROR: <input>:1:25: undefined field 'foo'\n | namespaceObject.metadata.foo == 'a'\n | ........................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject.status.phase == 'Active'"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject.status.phase == 'Active'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject.status.phase == 'Active'\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject.status.phase == 'Active'"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject.status.phase == 'Active'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject.status.conditions.all(c, c.type == 'a')"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject.status.conditions.all(c, c.type == 'a')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject.status.conditions.all(c, c.type == 'a')\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject.status.conditions.all(c, c.type == 'a')"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject.status.conditions.all(c, c.type == 'a')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "namespaceObject == null"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "namespaceObject == null"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"namespaceObject == null\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "namespaceObject == null"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "namespaceObject == null"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "params.x == 1"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"params.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "params.x == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"params.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "params.x == 1"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"params.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "params.x == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"params.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x == 1\n | ^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "variables.x == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x == 1\n | ^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "variables.x == 1"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x == 1\n | ^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "variables.x == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:10: undefined field 'x'\n | variables.x == 1\n | .........^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.group('').resource('pods').check('get').allowed()"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.group('').resource('pods').check('get').allowed()"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.group('').resource('pods').check('get').allowed()\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.group('').resource('pods').check('get').allowed()"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.group('').resource('pods').check('get').allowed()"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.requestResource.check('get').allowed()"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.requestResource.check('get').allowed()"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.requestResource.check('get').allowed()\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.requestResource.check('get').allowed()"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.requestResource.check('get').allowed()"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.path('/healthz').check('get').reason() == ''"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.path('/healthz').check('get').reason() == ''"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.path('/healthz').check('get').reason() == ''\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.path('/healthz').check('get').reason() == ''"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.path('/healthz').check('get').reason() == ''"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.foo"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"authorizer.foo\": compilation failed: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'\n | authorizer.foo\n | ..........^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.foo"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.foo\": compilation failed: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'\n | authorizer.foo\n | ..........^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.foo"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"authorizer.foo\": compilation failed: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'\n | authorizer.foo\n | ..........^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.foo"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"authorizer.foo\": compilation failed: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'\n | authorizer.foo\n | ..........^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.check('x')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"authorizer.check('x')\": compilation failed: ERROR: <input>:1:17: found no matching overload for 'check' applied to 'kubernetes.authorization.Authorizer.(string)'\n | authorizer.check('x')\n | ................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.check('x')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.check('x')\": compilation failed: ERROR: <input>:1:17: found no matching overload for 'check' applied to 'kubernetes.authorization.Authorizer.(string)'\n | authorizer.check('x')\n | ................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.check('x')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"authorizer.check('x')\": compilation failed: ERROR: <input>:1:17: found no matching overload for 'check' applied to 'kubernetes.authorization.Authorizer.(string)'\n | authorizer.check('x')\n | ................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.check('x')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"authorizer.check('x')\": compilation failed: ERROR: <input>:1:17: found no matching overload for 'check' applied to 'kubernetes.authorization.Authorizer.(string)'\n | authorizer.check('x')\n | ................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "authorizer.requestResource.foo"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "authorizer.requestResource.foo"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "authorizer.requestResource.foo"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "authorizer.requestResource.foo"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "1"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"1\": must evaluate to bool but got int"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"1\": must evaluate to one of [string null_type] but got int"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "1"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"1\": must evaluate to bool but got int"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:33: found no matching overload for '_==_' applied to '(int, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "'a'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"'a'\": must evaluate to bool but got string"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "'a'"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "'a'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"'a'\": must evaluate to bool but got string"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "'a'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(string, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object\": must evaluate to bool but got dyn"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object\": must evaluate to one of [string null_type] but got dyn"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object\": must evaluate to bool but got dyn"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object.x\": must evaluate to bool but got dyn"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.x"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.x\": must evaluate to one of [string null_type] but got dyn"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.x"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.x\": must evaluate to bool but got dyn"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.x"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "dyn(1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"dyn(1)\": must evaluate to bool but got dyn"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "dyn(1)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"dyn(1)\": must evaluate to one of [string null_type] but got dyn"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "dyn(1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"dyn(1)\": must evaluate to bool but got dyn"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "dyn(1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "[1]"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"[1]\": must evaluate to bool but got list(int)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "[1]"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"[1]\": must evaluate to one of [string null_type] but got list(int)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "[1]"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"[1]\": must evaluate to bool but got list(int)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "[1]"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(list(int), int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(list(int), string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "{'a': 1}"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"{'a': 1}\": must evaluate to bool but got map(string, int)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "{'a': 1}"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"{'a': 1}\": must evaluate to one of [string null_type] but got map(string, int)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "{'a': 1}"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"{'a': 1}\": must evaluate to bool but got map(string, int)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "{'a': 1}"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(map(string, int), int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(map(string, int), string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "timestamp('2020-01-01T00:00:00Z')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"timestamp('2020-01-01T00:00:00Z')\": must evaluate to bool but got google.protobuf.Timestamp"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "timestamp('2020-01-01T00:00:00Z')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"timestamp('2020-01-01T00:00:00Z')\": must evaluate to one of [string null_type] but got google.protobuf.Timestamp"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "timestamp('2020-01-01T00:00:00Z')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"timestamp('2020-01-01T00:00:00Z')\": must evaluate to bool but got google.protobuf.Timestamp"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "timestamp('2020-01-01T00:00:00Z')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(timestamp, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(timestamp, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "duration('1h')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"duration('1h')\": must evaluate to bool but got google.protobuf.Duration"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "duration('1h')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"duration('1h')\": must evaluate to one of [string null_type] but got google.protobuf.Duration"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "duration('1h')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"duration('1h')\": must evaluate to bool but got google.protobuf.Duration"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "duration('1h')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(duration, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(duration, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "null"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"null\": must evaluate to bool but got null_type"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "null"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "null"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"null\": must evaluate to bool but got null_type"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "null"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(null, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(null, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "type(1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"type(1)\": must evaluate to bool but got type(int)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "type(1)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"type(1)\": must evaluate to one of [string null_type] but got type(int)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "type(1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"type(1)\": must evaluate to bool but got type(int)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "type(1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "optional.of(1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"optional.of(1)\": must evaluate to bool but got optional_type(int)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "optional.of(1)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"optional.of(1)\": must evaluate to one of [string null_type] but got optional_type(int)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "optional.of(1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"optional.of(1)\": must evaluate to bool but got optional_type(int)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "optional.of(1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "b'a'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"b'a'\": must evaluate to bool but got bytes"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "b'a'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"b'a'\": must evaluate to one of [string null_type] but got bytes"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "b'a'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"b'a'\": must evaluate to bool but got bytes"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "b'a'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bytes, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bytes, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "1.5"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"1.5\": must evaluate to bool but got double"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "1.5"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"1.5\": must evaluate to one of [string null_type] but got double"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "1.5"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"1.5\": must evaluate to bool but got double"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "1.5"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(double, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(double, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "1u"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"1u\": must evaluate to bool but got uint"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "1u"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"1u\": must evaluate to one of [string null_type] but got uint"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "1u"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"1u\": must evaluate to bool but got uint"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "1u"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(uint, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(uint, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "url('http://a')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"url('http://a')\": must evaluate to bool but got kubernetes.URL"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "url('http://a')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"url('http://a')\": must evaluate to one of [string null_type] but got kubernetes.URL"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "url('http://a')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"url('http://a')\": must evaluate to bool but got kubernetes.URL"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "url('http://a')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "ip('1.1.1.1')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"ip('1.1.1.1')\": must evaluate to bool but got net.IP"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "ip('1.1.1.1')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"ip('1.1.1.1')\": must evaluate to one of [string null_type] but got net.IP"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "ip('1.1.1.1')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"ip('1.1.1.1')\": must evaluate to bool but got net.IP"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "ip('1.1.1.1')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "quantity('1')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"quantity('1')\": must evaluate to bool but got kubernetes.Quantity"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "quantity('1')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"quantity('1')\": must evaluate to one of [string null_type] but got kubernetes.Quantity"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "quantity('1')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"quantity('1')\": must evaluate to bool but got kubernetes.Quantity"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "quantity('1')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "foo"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"foo\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "foo"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"foo\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "foo"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"foo\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "foo"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"foo\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "self >"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "self >"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "self >"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "self >"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "  object.x == "}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"  object.x == \": compilation failed: ERROR: <input>:1:15: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n |   object.x == \n | ..............^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "  object.x == "}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"  object.x == \": compilation failed: ERROR: <input>:1:12: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | object.x ==\n | ...........^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "  object.x == "}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.x ==\": compilation failed: ERROR: <input>:1:12: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | object.x ==\n | ...........^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "  object.x == "}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"  object.x == \": compilation failed: ERROR: <input>:1:15: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n |   object.x == \n | ..............^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": " object.x == 1 "}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": " object.x == 1 "}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \" object.x == 1 \": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": " object.x == 1 "}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": " object.x == 1 "}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "\ttrue"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "\ttrue"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"\\ttrue\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "\ttrue"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "\ttrue"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "matches(object.a, '[')"}]}
  errors:
  - "spec.validations[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "matches(object.a, '[')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"matches(object.a, '[')\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "matches(object.a, '[')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "matches(object.a, '[')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.a.matches('[')"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object.a.matches('[')\": compilation failed: ERROR: <input>:1:18: invalid matches argument\n | object.a.matches('[')\n | .................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.a.matches('[')"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.a.matches('[')\": compilation failed: ERROR: <input>:1:18: invalid matches argument\n | object.a.matches('[')\n | .................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.a.matches('[')"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.a.matches('[')\": compilation failed: ERROR: <input>:1:18: invalid matches argument\n | object.a.matches('[')\n | .................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.a.matches('[')"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"object.a.matches('[')\": compilation failed: ERROR: <input>:1:18: invalid matches argument\n | object.a.matches('[')\n | .................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.a.find('[') == ''"}]}
  errors:
  - "spec.validations[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.a.find('[') == ''"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.a.find('[') == ''\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.a.find('[') == ''"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.a.find('[') == ''"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "'a' + object.b"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"'a' + object.b\": must evaluate to bool but got string"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "'a' + object.b"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "'a' + object.b"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"'a' + object.b\": must evaluate to bool but got string"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "'a' + object.b"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(string, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object.metadata.name.startsWith('a') ? 'x' : 'y'\": must evaluate to bool but got string"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.metadata.name.startsWith('a') ? 'x' : 'y'\": must evaluate to bool but got string"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(string, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "'%s'.format([object.metadata.name])"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"'%s'.format([object.metadata.name])\": must evaluate to bool but got string"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "'%s'.format([object.metadata.name])"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "'%s'.format([object.metadata.name])"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"'%s'.format([object.metadata.name])\": must evaluate to bool but got string"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "'%s'.format([object.metadata.name])"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(string, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "string(1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"string(1)\": must evaluate to bool but got string"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "string(1)"}], "/spec/validations": []}
- change: {"/spec/matchConditions": [{"name": "m", "expression": "string(1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"string(1)\": must evaluate to bool but got string"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "string(1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(string, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "jsonpatch.escapeKey('a') == 'b'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"jsonpatch.escapeKey('a') == 'b'\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'jsonpatch' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ^\nERROR: <input>:1:20: undeclared reference to 'escapeKey' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ...................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "jsonpatch.escapeKey('a') == 'b'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"jsonpatch.escapeKey('a') == 'b'\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'jsonpatch' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ^\nERROR: <input>:1:20: undeclared reference to 'escapeKey' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ...................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "jsonpatch.escapeKey('a') == 'b'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"jsonpatch.escapeKey('a') == 'b'\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'jsonpatch' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ^\nERROR: <input>:1:20: undeclared reference to 'escapeKey' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ...................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "jsonpatch.escapeKey('a') == 'b'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"jsonpatch.escapeKey('a') == 'b'\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'jsonpatch' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ^\nERROR: <input>:1:20: undeclared reference to 'escapeKey' (in container '')\n | jsonpatch.escapeKey('a') == 'b'\n | ...................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "Object{}"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "Object{}"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "Object{}"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "Object{}"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "JSONPatch{op: 'a'}"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"JSONPatch{op: 'a'}\": compilation failed: ERROR: <input>:1:10: undeclared reference to 'JSONPatch' (in container '')\n | JSONPatch{op: 'a'}\n | .........^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "JSONPatch{op: 'a'}"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"JSONPatch{op: 'a'}\": compilation failed: ERROR: <input>:1:10: undeclared reference to 'JSONPatch' (in container '')\n | JSONPatch{op: 'a'}\n | .........^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "JSONPatch{op: 'a'}"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"JSONPatch{op: 'a'}\": compilation failed: ERROR: <input>:1:10: undeclared reference to 'JSONPatch' (in container '')\n | JSONPatch{op: 'a'}\n | .........^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "JSONPatch{op: 'a'}"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"JSONPatch{op: 'a'}\": compilation failed: ERROR: <input>:1:10: undeclared reference to 'JSONPatch' (in container '')\n | JSONPatch{op: 'a'}\n | .........^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.spec.containers.all(c, c.image.startsWith('x'))"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.spec.containers.all(c, c.image.startsWith('x'))"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.spec.containers.all(c, c.image.startsWith('x'))\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.spec.containers.all(c, c.image.startsWith('x'))"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.spec.containers.all(c, c.image.startsWith('x'))"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.?spec.?x.orValue(1) == 1"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.?spec.?x.orValue(1) == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.?spec.?x.orValue(1) == 1\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.?spec.?x.orValue(1) == 1"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.?spec.?x.orValue(1) == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "has(object.spec) && !has(object.spec.foo)"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "has(object.spec) && !has(object.spec.foo)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"has(object.spec) && !has(object.spec.foo)\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "has(object.spec) && !has(object.spec.foo)"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "has(object.spec) && !has(object.spec.foo)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "cel.bind(a, 1, a == 1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"cel.bind(a, 1, a == 1)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(a, 1, a == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(a, 1, a == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | ...............^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "cel.bind(a, 1, a == 1)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"cel.bind(a, 1, a == 1)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(a, 1, a == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(a, 1, a == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | ...............^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "cel.bind(a, 1, a == 1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"cel.bind(a, 1, a == 1)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(a, 1, a == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(a, 1, a == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | ...............^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "cel.bind(a, 1, a == 1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"cel.bind(a, 1, a == 1)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(a, 1, a == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(a, 1, a == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | ...............^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\": compilation failed: ERROR: <input>:1:85: found no matching overload for '_==_' applied to '(string, int)'\n | request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\n | ....................................................................................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\": compilation failed: ERROR: <input>:1:85: found no matching overload for '_==_' applied to '(string, int)'\n | request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\n | ....................................................................................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\": compilation failed: ERROR: <input>:1:85: found no matching overload for '_==_' applied to '(string, int)'\n | request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\n | ....................................................................................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\": compilation failed: ERROR: <input>:1:85: found no matching overload for '_==_' applied to '(string, int)'\n | request.userInfo.groups.exists(g, g == 'a') && request.userInfo.extra['a'].all(x, x == 1)\n | ....................................................................................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "kubernetes.AdmissionRequest"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"kubernetes.AdmissionRequest\": must evaluate to bool but got type(kubernetes.AdmissionRequest)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "kubernetes.AdmissionRequest"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"kubernetes.AdmissionRequest\": must evaluate to one of [string null_type] but got type(kubernetes.AdmissionRequest)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "kubernetes.AdmissionRequest"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"kubernetes.AdmissionRequest\": must evaluate to bool but got type(kubernetes.AdmissionRequest)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "kubernetes.AdmissionRequest"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Internal error: program instantiation failed: reference to undefined type: kubernetes.AdmissionRequest"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "kubernetes.AdmissionRequest{}"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"kubernetes.AdmissionRequest{}\": must evaluate to bool but got kubernetes.AdmissionRequest"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "kubernetes.AdmissionRequest{}"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"kubernetes.AdmissionRequest{}\": must evaluate to one of [string null_type] but got kubernetes.AdmissionRequest"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "kubernetes.AdmissionRequest{}"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"kubernetes.AdmissionRequest{}\": must evaluate to bool but got kubernetes.AdmissionRequest"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "kubernetes.AdmissionRequest{}"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "kubernetes.UserInfo{username: 'a'}.username == 'b'"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "kubernetes.UserInfo{username: 'a'}.username == 'b'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"kubernetes.UserInfo{username: 'a'}.username == 'b'\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "kubernetes.UserInfo{username: 'a'}.username == 'b'"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "kubernetes.UserInfo{username: 'a'}.username == 'b'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.requestResource == request.resource"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.requestResource == request.resource"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.requestResource == request.resource\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.requestResource == request.resource"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.requestResource == request.resource"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.requestResource == request.kind"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.requestResource == request.kind\": compilation failed: ERROR: <input>:1:25: found no matching overload for '_==_' applied to '(kubernetes.GroupVersionResource, kubernetes.GroupVersionKind)'\n | request.requestResource == request.kind\n | ........................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.requestResource == request.kind"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.requestResource == request.kind\": compilation failed: ERROR: <input>:1:25: found no matching overload for '_==_' applied to '(kubernetes.GroupVersionResource, kubernetes.GroupVersionKind)'\n | request.requestResource == request.kind\n | ........................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.requestResource == request.kind"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.requestResource == request.kind\": compilation failed: ERROR: <input>:1:25: found no matching overload for '_==_' applied to '(kubernetes.GroupVersionResource, kubernetes.GroupVersionKind)'\n | request.requestResource == request.kind\n | ........................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.requestResource == request.kind"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.requestResource == request.kind\": compilation failed: ERROR: <input>:1:25: found no matching overload for '_==_' applied to '(kubernetes.GroupVersionResource, kubernetes.GroupVersionKind)'\n | request.requestResource == request.kind\n | ........................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "type(request) == kubernetes.AdmissionRequest"}]}
  errors:
  - "spec.validations[0].expression: Internal error: program instantiation failed: reference to undefined type: kubernetes.AdmissionRequest"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "type(request) == kubernetes.AdmissionRequest"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"type(request) == kubernetes.AdmissionRequest\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "type(request) == kubernetes.AdmissionRequest"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Internal error: program instantiation failed: reference to undefined type: kubernetes.AdmissionRequest"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "type(request) == kubernetes.AdmissionRequest"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Internal error: program instantiation failed: reference to undefined type: kubernetes.AdmissionRequest"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "request.name.size() > 1 || request.namespace"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"request.name.size() > 1 || request.namespace\": compilation failed: ERROR: <input>:1:35: expected type 'bool' but found 'string'\n | request.name.size() > 1 || request.namespace\n | ..................................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "request.name.size() > 1 || request.namespace"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"request.name.size() > 1 || request.namespace\": compilation failed: ERROR: <input>:1:35: expected type 'bool' but found 'string'\n | request.name.size() > 1 || request.namespace\n | ..................................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "request.name.size() > 1 || request.namespace"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"request.name.size() > 1 || request.namespace\": compilation failed: ERROR: <input>:1:35: expected type 'bool' but found 'string'\n | request.name.size() > 1 || request.namespace\n | ..................................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "request.name.size() > 1 || request.namespace"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"request.name.size() > 1 || request.namespace\": compilation failed: ERROR: <input>:1:35: expected type 'bool' but found 'string'\n | request.name.size() > 1 || request.namespace\n | ..................................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.a.b.c.d.e == 1 ? true : 'x'"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object.a.b.c.d.e == 1 ? true : 'x'\": compilation failed: ERROR: <input>:1:23: found no matching overload for '_?_:_' applied to '(bool, bool, string)'\n | object.a.b.c.d.e == 1 ? true : 'x'\n | ......................^"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.a.b.c.d.e == 1 ? true : 'x'"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.a.b.c.d.e == 1 ? true : 'x'\": compilation failed: ERROR: <input>:1:23: found no matching overload for '_?_:_' applied to '(bool, bool, string)'\n | object.a.b.c.d.e == 1 ? true : 'x'\n | ......................^"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.a.b.c.d.e == 1 ? true : 'x'"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.a.b.c.d.e == 1 ? true : 'x'\": compilation failed: ERROR: <input>:1:23: found no matching overload for '_?_:_' applied to '(bool, bool, string)'\n | object.a.b.c.d.e == 1 ? true : 'x'\n | ......................^"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.a.b.c.d.e == 1 ? true : 'x'"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"object.a.b.c.d.e == 1 ? true : 'x'\": compilation failed: ERROR: <input>:1:23: found no matching overload for '_?_:_' applied to '(bool, bool, string)'\n | object.a.b.c.d.e == 1 ? true : 'x'\n | ......................^"
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.isSorted() && object.sum() == 1"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.isSorted() && object.sum() == 1"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.isSorted() && object.sum() == 1\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.isSorted() && object.sum() == 1"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.isSorted() && object.sum() == 1"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.x in [1, 2] || object.y in ['a']"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.x in [1, 2] || object.y in ['a']"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.x in [1, 2] || object.y in ['a']\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.x in [1, 2] || object.y in ['a']"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.x in [1, 2] || object.y in ['a']"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.all(x, x)"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.all(x, x)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.all(x, x)\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.all(x, x)"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.all(x, x)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.map(x, x)"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"object.map(x, x)\": must evaluate to bool but got list(dyn)"
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.map(x, x)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.map(x, x)\": must evaluate to one of [string null_type] but got list(dyn)"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.map(x, x)"}], "/spec/validations": [{"expression": "true"}]}
  errors:
  - "spec.matchConditions[0].expression: Invalid value: \"object.map(x, x)\": must evaluate to bool but got list(dyn)"
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.map(x, x)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(list(dyn), int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(list(dyn), string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "object.map(x, x.y == 1).exists(z, z)"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "object.map(x, x.y == 1).exists(z, z)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"object.map(x, x.y == 1).exists(z, z)\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "object.map(x, x.y == 1).exists(z, z)"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "object.map(x, x.y == 1).exists(z, z)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- change: {"/spec/validations": [{"expression": "has(request.userInfo.uid)"}]}
- change: {"/spec/auditAnnotations": [{"key": "k", "valueExpression": "has(request.userInfo.uid)"}], "/spec/validations": []}
  errors:
  - "spec.auditAnnotations[0].valueExpression: Invalid value: \"has(request.userInfo.uid)\": must evaluate to one of [string null_type] but got bool"
- change: {"/spec/matchConditions": [{"name": "m", "expression": "has(request.userInfo.uid)"}], "/spec/validations": [{"expression": "true"}]}
- change: {"/spec/validations": [{"expression": "variables.x == 1 && variables.y == 'a' && variables.z"}], "/spec/variables": [{"name": "x", "expression": "has(request.userInfo.uid)"}, {"name": "y", "expression": "variables.x"}]}
  errors:
  - "spec.validations[0].expression: Invalid value: \"variables.x == 1 && variables.y == 'a' && variables.z\": compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(bool, int)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ............^\nERROR: <input>:1:33: found no matching overload for '_==_' applied to '(bool, string)'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ................................^\nERROR: <input>:1:52: undefined field 'z'\n | variables.x == 1 && variables.y == 'a' && variables.z\n | ...................................................^"
- kubernetes: "1.37"
  change: {/spec/validations/0/expression: "[1].includes(1)"}
  errors:
  - "spec.validations[0].expression: Invalid value: \"[1].includes(1)\": compilation failed: ERROR: <input>:1:13: undeclared reference to 'includes' (in container '')\n | [1].includes(1)\n | ............^"
update:
- kubernetes: "1.37"
  from: {/spec/validations/0/expression: "[1].includes(1)"}
  change: {/spec/validations/0/message: A stored expression can call a function that a new one cannot.}
