# Source: the answers of Kubernetes 1.36 to expressions of the kind.
base:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: x, resourceVersion: '1'}
  webhooks:
  - name: a.b.c
    clientConfig: {url: 'https://a'}
    sideEffects: None
    admissionReviewVersions: [v1]
    matchPolicy: Equivalent
    failurePolicy: Fail
    timeoutSeconds: 10
    namespaceSelector: {}
    objectSelector: {}
    matchConditions:
    - {name: m, expression: object.spec.replicas > 1}
create:
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "object.spec.replicas > 1"}]}
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "request.operation == 1"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"request.operation == 1\": compilation failed: ERROR: <input>:1:19: found no matching overload for '_==_' applied to '(string, int)'\n | request.operation == 1\n | ..................^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "request"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"request\": must evaluate to bool but got kubernetes.AdmissionRequest"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "namespaceObject.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z')"}]}
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "variables.x == 1"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"variables.x == 1\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x == 1\n | ^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "authorizer.serviceAccount('a', 'b').group('').resource('x').namespace('y').name('z').subresource('s').check('u').errored()"}]}
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "authorizer.requestResource.foo"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"authorizer.requestResource.foo\": compilation failed: ERROR: <input>:1:27: unexpected failed resolution of 'kubernetes.authorization.ResourceCheck'\n | authorizer.requestResource.foo\n | ..........................^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "object.x"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"object.x\": must evaluate to bool but got dyn"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "timestamp('2020-01-01T00:00:00Z')"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"timestamp('2020-01-01T00:00:00Z')\": must evaluate to bool but got google.protobuf.Timestamp"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "optional.of(1)"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"optional.of(1)\": must evaluate to bool but got optional_type(int)"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "url('http://a')"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"url('http://a')\": must evaluate to bool but got kubernetes.URL"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "self >"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "matches(object.a, '[')"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "object.metadata.name.startsWith('a') ? 'x' : 'y'"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"object.metadata.name.startsWith('a') ? 'x' : 'y'\": must evaluate to bool but got string"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "Object{}"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"Object{}\": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')\n | Object{}\n | ......^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "has(object.spec) && !has(object.spec.foo)"}]}
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "kubernetes.AdmissionRequest"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"kubernetes.AdmissionRequest\": must evaluate to bool but got type(kubernetes.AdmissionRequest)"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "request.requestResource == request.kind"}]}
  errors:
  - "webhooks[0].matchConditions[0].expression: Invalid value: \"request.requestResource == request.kind\": compilation failed: ERROR: <input>:1:25: found no matching overload for '_==_' applied to '(kubernetes.GroupVersionResource, kubernetes.GroupVersionKind)'\n | request.requestResource == request.kind\n | ........................^"
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "object.isSorted() && object.sum() == 1"}]}
- change: {"/webhooks/0/matchConditions": [{"name": "m", "expression": "object.map(x, x.y == 1).exists(z, z)"}]}
