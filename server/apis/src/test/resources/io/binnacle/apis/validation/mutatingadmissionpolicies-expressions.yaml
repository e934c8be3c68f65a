# Source: the answers of Kubernetes 1.36 to expressions of the kind.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata: {name: x, resourceVersion: '1'}
  spec:
    failurePolicy: Fail
    reinvocationPolicy: Never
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
    mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: {expression: object.spec.replicas > 1}
create:
- change: {}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object.spec.replicas > 1\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.foo.bar == 'a' && oldObject == null"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.foo.bar == 'a' && oldObject == null\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "request.userInfo.foo == 'a'"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"request.userInfo.foo == 'a'\": compilation failed: ERROR: <input>:1:17: undefined field 'foo'\n | request.userInfo.foo == 'a'\n | ................^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "request.operation == 1"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "request.dryRun"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"request.dryRun\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "request.foo"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"request.foo\": compilation failed: ERROR: <input>:1:8: undefined field 'foo'\n | request.foo\n | .......^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "namespaceObject.metadata.labels['a'] == 'b'"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"namespaceObject.metadata.labels['a'] == 'b'\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "namespaceObject.metadata.foo == 'a'"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"namespaceObject.metadata.foo == 'a'\": compilation failed: ERROR: <input>:1:25: undefined field 'foo'\n | namespaceObject.metadata.foo == 'a'\n | ........................^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "namespaceObject.status.conditions.all(c, c.type == 'a')"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"namespaceObject.status.conditions.all(c, c.type == 'a')\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "params.x == 1"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"params.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x == 1\n | ^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x == 1"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:10: undefined field 'x'\n | variables.x == 1\n | .........^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "authorizer.requestResource.check('get').allowed()"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"authorizer.requestResource.check('get').allowed()\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "authorizer.path('/healthz').check('get').reason() == ''"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"authorizer.path('/healthz').check('get').reason() == ''\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('get').allowed()\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "authorizer.foo"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"authorizer.foo\": compilation failed: ERROR: <input>:1:11: unexpected failed resolution of 'kubernetes.authorization.Authorizer'\n | authorizer.foo\n | ..........^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "authorizer.requestResource.foo"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "1"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"1\": must evaluate to list(JSONPatch) but got int"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "object"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.x"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "[1]"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"[1]\": must evaluate to Object but got list(int)"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "{'a': 1}"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"{'a': 1}\": must evaluate to list(JSONPatch) but got map(string, int)"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "duration('1h')"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"duration('1h')\": must evaluate to Object but got google.protobuf.Duration"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "null"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"null\": must evaluate to list(JSONPatch) but got null_type"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "optional.of(1)"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"optional.of(1)\": must evaluate to Object but got optional_type(int)"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "b'a'"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"b'a'\": must evaluate to list(JSONPatch) but got bytes"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "1u"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"1u\": must evaluate to Object but got uint"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "url('http://a')"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"url('http://a')\": must evaluate to list(JSONPatch) but got kubernetes.URL"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "quantity('1')"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"quantity('1')\": must evaluate to Object but got kubernetes.Quantity"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "foo"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"foo\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "  object.x == "}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object.x ==\": compilation failed: ERROR: <input>:1:12: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | object.x ==\n | ...........^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": " object.x == 1 "}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.x == 1\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "matches(object.a, '[')"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"matches(object.a, '[')\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.a.matches('[')"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.a.matches('[')\": compilation failed: ERROR: <input>:1:18: invalid matches argument\n | object.a.matches('[')\n | .................^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "'a' + object.b"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"'a' + object.b\": must evaluate to Object but got string"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.metadata.name.startsWith('a') ? 'x' : 'y'\": must evaluate to list(JSONPatch) but got string"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "string(1)"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"string(1)\": must evaluate to Object but got string"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "jsonpatch.escapeKey('a') == 'b'"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"jsonpatch.escapeKey('a') == 'b'\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "JSONPatch{op: 'a'}"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"JSONPatch{op: 'a'}\": must evaluate to Object but got JSONPatch"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.spec.containers.all(c, c.image.startsWith('x'))"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.spec.containers.all(c, c.image.startsWith('x'))\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "has(object.spec) && !has(object.spec.foo)"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"has(object.spec) && !has(object.spec.foo)\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "cel.bind(a, 1, a == 1)"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"cel.bind(a, 1, a == 1)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(a, 1, a == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(a, 1, a == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'a' (in container '')\n | cel.bind(a, 1, a == 1)\n | ...............^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"'a' in request.userInfo.extra && request.userInfo.extra.a == ['b']\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "kubernetes.AdmissionRequest"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"kubernetes.AdmissionRequest\": must evaluate to list(JSONPatch) but got type(kubernetes.AdmissionRequest)"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "kubernetes.UserInfo{username: 'a'}.username == 'b'"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"kubernetes.UserInfo{username: 'a'}.username == 'b'\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "request.requestResource == request.resource"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"request.requestResource == request.resource\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "type(request) == kubernetes.AdmissionRequest"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"type(request) == kubernetes.AdmissionRequest\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "request.name.size() > 1 || request.namespace"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"request.name.size() > 1 || request.namespace\": compilation failed: ERROR: <input>:1:35: expected type 'bool' but found 'string'\n | request.name.size() > 1 || request.namespace\n | ..................................^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "object.isSorted() && object.sum() == 1"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object.isSorted() && object.sum() == 1\": must evaluate to Object but got bool"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.x in [1, 2] || object.y in ['a']"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.x in [1, 2] || object.y in ['a']\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "object.map(x, x)"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object.map(x, x)\": must evaluate to Object but got list(dyn)"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.map(x, x.y == 1).exists(z, z)"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.map(x, x.y == 1).exists(z, z)\": must evaluate to list(JSONPatch) but got bool"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "Object{}"}}]}
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object{}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object{spec: Object.spec{replicas: 1}}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{spec: Object.spec{replicas: 1}}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{spec: Object.spec{replicas: 1}}\n | ......^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "Object{spec: Object.spec{replicas: 1 + 'a'}}"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"Object{spec: Object.spec{replicas: 1 + 'a'}}\": compilation failed: ERROR: <input>:1:38: found no matching overload for '_+_' applied to '(int, string)'\n | Object{spec: Object.spec{replicas: 1 + 'a'}}\n | .....................................^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "Object.spec{}"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"Object.spec{}\": must evaluate to Object but got Object.spec"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object.spec{}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object.spec{}\": compilation failed: ERROR: <input>:1:12: undeclared reference to 'Object.spec' (in container '')\n | Object.spec{}\n | ...........^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object{metadata: Object.metadata{labels: {'a': 'b'}}}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{metadata: Object.metadata{labels: {'a': 'b'}}}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{metadata: Object.metadata{labels: {'a': 'b'}}}\n | ......^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "[JSONPatch{op: 'add', path: '/a', value: 1}]"}}]}
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "[JSONPatch{op: 1}]"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"[JSONPatch{op: 1}]\": compilation failed: ERROR: <input>:1:14: expected type of field 'op' is 'string' but provided type is 'int'\n | [JSONPatch{op: 1}]\n | .............^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "[JSONPatch{op: 1}]"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"[JSONPatch{op: 1}]\": compilation failed: ERROR: <input>:1:11: undeclared reference to 'JSONPatch' (in container '')\n | [JSONPatch{op: 1}]\n | ..........^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "[JSONPatch{value: Object{}}]"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"[JSONPatch{value: Object{}}]\": compilation failed: ERROR: <input>:1:11: undeclared reference to 'JSONPatch' (in container '')\n | [JSONPatch{value: Object{}}]\n | ..........^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "[]"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"[]\": must evaluate to list(JSONPatch) but got list(dyn)"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "[JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"[JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]\": must evaluate to Object but got list(JSONPatch)"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "[JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"[JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]\": compilation failed: ERROR: <input>:1:11: undeclared reference to 'JSONPatch' (in container '')\n | [JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]\n | ..........^\nERROR: <input>:1:71: undeclared reference to 'JSONPatch' (in container '')\n | [JSONPatch{op: 'add', path: '/' + jsonpatch.escapeKey('a')}, JSONPatch{op: 'x'}]\n | ......................................................................^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "object.x ? [JSONPatch{}] : []"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"object.x ? [JSONPatch{}] : []\": compilation failed: ERROR: <input>:1:22: undeclared reference to 'JSONPatch' (in container '')\n | object.x ? [JSONPatch{}] : []\n | .....................^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "object.x ? Object{} : Object{a: 1}"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"object.x ? Object{} : Object{a: 1}\": must evaluate to list(JSONPatch) but got Object"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "object"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"object\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "object"}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "JSONPatch{}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"JSONPatch{}\": compilation failed: ERROR: <input>:1:10: undeclared reference to 'JSONPatch' (in container '')\n | JSONPatch{}\n | .........^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "Object"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"Object\": must evaluate to list(JSONPatch) but got type(Object)"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "Object{a: Object.a{b: [Object.a.b{}]}}.a"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"Object{a: Object.a{b: [Object.a.b{}]}}.a\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object{a: Object.a{b: [Object.a.b{}]}}.a"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{a: Object.a{b: [Object.a.b{}]}}.a\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{a: Object.a{b: [Object.a.b{}]}}.a\n | ......^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "has(object.a) ? [JSONPatch{op: 'test', path: '/a', from: '/b', value: object.b}] : [JSONPatch{op: 'test', path: '/a'}]"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"has(object.a) ? [JSONPatch{op: 'test', path: '/a', from: '/b', value: object.b}] : [JSONPatch{op: 'test', path: '/a'}]\": compilation failed: ERROR: <input>:1:27: undeclared reference to 'JSONPatch' (in container '')\n | has(object.a) ? [JSONPatch{op: 'test', path: '/a', from: '/b', value: object.b}] : [JSONPatch{op: 'test', path: '/a'}]\n | ..........................^\nERROR: <input>:1:94: undeclared reference to 'JSONPatch' (in container '')\n | has(object.a) ? [JSONPatch{op: 'test', path: '/a', from: '/b', value: object.b}] : [JSONPatch{op: 'test', path: '/a'}]\n | .............................................................................................^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "Foo{}"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"Foo{}\": compilation failed: ERROR: <input>:1:4: undeclared reference to 'Foo' (in container '')\n | Foo{}\n | ...^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": compilation failed: ERROR: <input>:1:10: undefined field 'x'\n | variables.x\n | .........^"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "variables.x"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"variables.x\": compilation failed: ERROR: <input>:1:10: undefined field 'x'\n | variables.x\n | .........^"
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got dyn"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "Object{?a: optional.of(1)}"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"Object{?a: optional.of(1)}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{?a: optional.of(1)}\n | ......^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "Object{a b}"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"Object{a b}\": compilation failed: ERROR: <input>:1:10: Syntax error: missing ':' at 'b'\n | Object{a b}\n | .........^"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": " [1] "}}]}
  errors:
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"[1]\": must evaluate to Object but got list(int)"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": " [1] "}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"variables.x\": must evaluate to list(JSONPatch) but got list(int)"
- change: {"/spec/mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "variables.x"}}], "/spec/variables": [{"name": "x", "expression": "[Object{}]"}]}
  errors:
  - "spec.variables[0].expression: Invalid value: \"[Object{}]\": compilation failed: ERROR: <input>:1:8: undeclared reference to 'Object' (in container '')\n | [Object{}]\n | .......^"
  - "spec.mutations[0].applyConfiguration.expression: Invalid value: \"variables.x\": must evaluate to Object but got dyn"
- change: {"/spec/mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "[JSONPatch{}, Object{}]"}}]}
  errors:
  - "spec.mutations[0].jsonPatch.expression: Invalid value: \"[JSONPatch{}, Object{}]\": compilation failed: ERROR: <input>:1:21: expected type 'JSONPatch' but found 'Object'\n | [JSONPatch{}, Object{}]\n | ....................^"
