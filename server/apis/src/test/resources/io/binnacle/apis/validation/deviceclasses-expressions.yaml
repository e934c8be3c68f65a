# Source: the answers of Kubernetes 1.36 to expressions of the kind.
base:
  apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: {name: x}
  spec:
    selectors:
    - cel: {expression: device.driver == 'a'}
create:
- change: {}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['dra.example.com'].foo == 1"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['dra.example.com'].foo"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].foo.isGreaterThan(semver('1.0.0'))"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.capacity['a'].mem.isGreaterThan(quantity('1Gi'))"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.capacity['a'].mem > 1"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.capacity['a'].mem > 1\": compilation failed: ERROR: <input>:1:26: found no matching overload for '_>_' applied to '(kubernetes.Quantity, int)'\n | device.capacity['a'].mem > 1\n | .........................^"
- change: {"/spec/selectors": [{"cel": {"expression": "device.foo"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.foo\": compilation failed: ERROR: <input>:1:7: undefined field 'foo'\n | device.foo\n | ......^"
- change: {"/spec/selectors": [{"cel": {"expression": "device.driver"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.driver\": must evaluate to bool or the unknown type, not string"
- change: {"/spec/selectors": [{"cel": {"expression": "1"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"1\": must evaluate to bool or the unknown type, not int"
- change: {"/spec/selectors": [{"cel": {"expression": "device.allowMultipleAllocations"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "cel.bind(dra, device.attributes['dra.example.com'], dra.oneBool && dra.anotherBool)"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "cel.bind(1, 2, true)"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"cel.bind(1, 2, true)\": compilation failed: ERROR: <input>:1:10: cel.bind() variable names must be simple identifiers\n | cel.bind(1, 2, true)\n | .........^"
- change: {"/spec/selectors": [{"cel": {"expression": "foo.bind(x, 1, true)"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"foo.bind(x, 1, true)\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo.bind(x, 1, true)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | foo.bind(x, 1, true)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'x' (in container '')\n | foo.bind(x, 1, true)\n | .........^"
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes.all(x, x == 'a')"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].all(x, device.attributes['b'].all(y, x == y))"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.driver.matches('[')"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.driver.matches('[')\": compilation failed: ERROR: <input>:1:23: invalid matches argument\n | device.driver.matches('[')\n | ......................^"
- change: {"/spec/selectors": [{"cel": {"expression": "matches(device.driver, '[')"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Internal error: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/selectors": [{"cel": {"expression": "object.x"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"object.x\": compilation failed: ERROR: <input>:1:1: undeclared reference to 'object' (in container '')\n | object.x\n | ^"
- change: {"/spec/selectors": [{"cel": {"expression": "'a' in device.attributes"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b.matches('a')"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b + 1 == 2"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "self >"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"self >\": compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/selectors": [{"cel": {"expression": ""}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"\": compilation failed: ERROR: <input>:1:0: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
- change: {"/spec/selectors": [{"cel": {"expression": "  "}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"  \": compilation failed: ERROR: <input>:1:3: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n |   \n | ..^"
- change: {"/spec/selectors": [{"cel": {"expression": "device"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device\": must evaluate to bool or the unknown type, not kubernetes.DRADevice"
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a']"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.attributes['a']\": must evaluate to bool or the unknown type, not map(string, google.protobuf.Any)"
- change: {"/spec/selectors": [{"cel": {"expression": "dyn(1)"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"dyn(1)\": must evaluate to bool or the unknown type, not dyn"
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].includes('b')"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.attributes['a'].includes('b')\": compilation failed: ERROR: <input>:1:32: undeclared reference to 'includes' (in container '')\n | device.attributes['a'].includes('b')\n | ...............................^"
- change: {"/spec/selectors": [{"cel": {"expression": "has(device.attributes['a'].b)"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b.startsWith('x') && device.attributes['a'].c.foo()"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.attributes['a'].b.startsWith('x') && device.attributes['a'].c.foo()\": compilation failed: ERROR: <input>:1:73: undeclared reference to 'foo' (in container '')\n | device.attributes['a'].b.startsWith('x') && device.attributes['a'].c.foo()\n | ........................................................................^"
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b == 'x'"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes.a.b"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b.c"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.attributes['a'].b.c\": must evaluate to bool or the unknown type, not dyn"
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b[0]"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Invalid value: \"device.attributes['a'].b[0]\": must evaluate to bool or the unknown type, not dyn"
- change: {"/spec/selectors": [{"cel": {"expression": "!device.attributes['a'].b"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b ? true : false"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.capacity['a'].b == quantity('1')"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].b in ['a','b']"}}]}
- change: {"/spec/selectors": [{"cel": {"expression": "device.attributes['a'].all(k, device.attributes['a'].all(l, device.attributes['b'].all(m, device.attributes['c'].all(n, k == l && m == n && k.startsWith(n)))))"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Forbidden: too complex, exceeds cost limit"
- change: {"/spec/selectors": [{"cel": {"expression": "device.driver.split('').all(x, device.driver.split('').all(y, device.driver.split('').all(z, x==y)))"}}]}
  errors:
  - "spec.selectors[0].cel.expression: Forbidden: too complex, exceeds cost limit"
- change: {"/spec/selectors": [{"cel": {"expression": "device.capacity['a'].all(x, x == 'a')"}}]}
