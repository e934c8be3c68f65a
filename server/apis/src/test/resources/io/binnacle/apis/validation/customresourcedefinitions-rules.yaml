# Source: the answers of ValidateCustomResourceDefinition in apiextensions-apiserver/pkg/apis/apiextensions/validation
# of Kubernetes 1.36 to rules of x-kubernetes-validations.
base:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.example.com, resourceVersion: '1'}
  spec:
    group: example.com
    scope: Namespaced
    names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
    conversion: {strategy: None}
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                'n': {type: integer}
                i32: {type: integer, format: int32}
                d: {type: number}
                s: {type: string, maxLength: 20}
                big: {type: string}
                b: {type: boolean}
                by: {type: string, format: byte}
                date: {type: string, format: date}
                dt: {type: string, format: date-time}
                du: {type: string, format: duration}
                ios: {x-kubernetes-int-or-string: true}
                anyobj: {type: object, x-kubernetes-preserve-unknown-fields: true}
                e:
                  type: string
                  enum: [a, bb]
                nul: {type: string, nullable: true}
                l:
                  type: array
                  maxItems: 5
                  items: {type: string, maxLength: 10}
                ul:
                  type: array
                  items: {type: string}
                ml:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [k]
                  items:
                    type: object
                    required: [k]
                    properties:
                      k: {type: string}
                      v: {type: integer}
                m:
                  type: object
                  additionalProperties: {type: string}
                mi:
                  type: object
                  maxProperties: 3
                  additionalProperties: {type: integer}
                o:
                  type: object
                  required: [x]
                  properties:
                    x: {type: integer}
                    'y': {type: string}
                    in: {type: string}
                    namespace: {type: string}
                    a-b: {type: integer}
                    a.b: {type: integer}
                    a__b: {type: integer}
                    a/b: {type: string}
                    1a: {type: string}
                emb: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
                ll:
                  type: array
                  items:
                    type: array
                    items: {type: integer}
                lo:
                  type: array
                  maxItems: 10
                  items:
                    type: object
                    properties:
                      q: {type: string}
  status:
    storedVersions: [v1]
create:
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self >"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.foo == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.foo == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'foo'\n | self.foo == 1\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"a\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\"a\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == \"1\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == \\\"1\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(int, string)'\n | self.n == \"1\"\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(string, int)'\n | self.s == 1\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s + 1 == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s + 1 == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_+_' applied to '(string, int)'\n | self.s + 1 == 2\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.size() > 3"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "size(self.s) > 3 && size(self.l) < 2"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, x.startsWith('a'))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, x > 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x, x \\u003e 1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:17: found no matching overload for '_>_' applied to '(string, int)'\n | self.l.all(x, x > 1)\n | ................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(1, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(1, x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: argument must be a simple name\n | self.l.all(1, x)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists(x.y, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.exists(x.y, x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: argument must be a simple name\n | self.l.exists(x.y, x)\n | ...............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(1, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.map(1, x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: argument is not an identifier\n | self.l.map(1, x)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.filter(1, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.filter(1, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: argument is not an identifier\n | self.l.filter(1, true)\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists_one(x, x == 'a')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.existsOne(x, x == 'a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.existsOne(x, x == 'a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:17: undeclared reference to 'existsOne' (in container '')\n | self.l.existsOne(x, x == 'a')\n | ................^\nERROR: <input>:1:18: undeclared reference to 'x' (in container '')\n | self.l.existsOne(x, x == 'a')\n | .................^\nERROR: <input>:1:21: undeclared reference to 'x' (in container '')\n | self.l.existsOne(x, x == 'a')\n | ....................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(x, x.size()).exists(y, y > 2)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(x, x == 'a', x.size()).exists(y, y > 2)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(i, v, i < 3 && v != '')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.all(k, v, k != v)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.exists(k, v, k == v)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(i, i, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(i, i, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: duplicate variable name: i\n | self.l.all(i, i, true)\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.transformMap(k, v, v.size()).all(k, k != '')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.transformList(k, v, v).size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.transformMapEntry(k, v, {v: k}).size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.336934x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.all(k, k.size() > 1)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m['a'] == 'b'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.a == 'b'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m[1] == 'b'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.m[1] == 'b'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for '_[_]' applied to '(map(string, string), int)'\n | self.m[1] == 'b'\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.mi.a == 'b'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.mi.a == 'b'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int, string)'\n | self.mi.a == 'b'\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n.all(x, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n.all(x, x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: expression of type 'int' cannot be range of a comprehension (must be list, map, or dynamic)\n | self.n.all(x, x)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.x == 1 && self.o.y == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.z == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.z == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: undefined field 'z'\n | self.o.z == 1\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(self.o.y)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(self.o)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(self)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"has(self)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: invalid argument to has() macro\n | has(self)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(self.n.x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"has(self.n.x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: type 'int' does not support field selection\n | has(self.n.x)\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"has(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: invalid argument to has() macro\n | has(1)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has(self.o.y, 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"has(self.o.y, 1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'has' (in container '')\n | has(self.o.y, 1)\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "has()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"has()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'has' (in container '')\n | has()\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.__in__ == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.__namespace__ == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.namespace == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.in == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.in == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: no viable alternative at input '.in'\n | self.o.in == 'a'\n | .......^\nERROR: <input>:1:11: Syntax error: extraneous input '==' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.o.in == 'a'\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.a__dash__b == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.a__dot__b == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.a__underscores__b == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.a__slash__b == '1'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.`a-b` == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.`a-b` == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: unsupported syntax: '`'\n | self.o.`a-b` == 1\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.a-b == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.a-b == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: undefined field 'a'\n | self.o.a-b == 1\n | ......^\nERROR: <input>:1:10: undeclared reference to 'b' (in container '')\n | self.o.a-b == 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ios == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ios == '1'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.ios) == string"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.ios) == int ? self.ios < 5 : double(self.ios.replace('%', '')) < 0.5"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.anyobj.x == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.anyobj.x == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: undefined field 'x'\n | self.anyobj.x == 1\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.emb.metadata.name == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.emb.metadata.labels == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.emb.metadata.labels == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: undefined field 'labels'\n | self.emb.metadata.labels == 'a'\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.emb.foo == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.emb.foo == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: undefined field 'foo'\n | self.emb.foo == 'a'\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.date > timestamp('2020-01-01T00:00:00Z')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt > timestamp('2020-01-01')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.dt \\u003e timestamp('2020-01-01')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:21: invalid timestamp argument\n | self.dt > timestamp('2020-01-01')\n | ....................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt > timestamp('2020-01-01T00:00:00Z')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.du > duration('1h')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.du > duration('1x')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.du \\u003e duration('1x')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:20: invalid duration argument\n | self.du > duration('1x')\n | ...................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.du + 1 > duration('1h')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.du + 1 \\u003e duration('1h')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: found no matching overload for '_+_' applied to '(duration, int)'\n | self.du + 1 > duration('1h')\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt - self.dt > duration('1h')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt + self.dt == self.dt"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.dt + self.dt == self.dt\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: found no matching overload for '_+_' applied to '(timestamp, timestamp)'\n | self.dt + self.dt == self.dt\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.by == b'abc'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.by.size() == 3"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.by == 'abc'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.by == 'abc'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: found no matching overload for '_==_' applied to '(bytes, string)'\n | self.by == 'abc'\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.e == 'zz'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.nul == null"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.nul == null\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:10: found no matching overload for '_==_' applied to '(string, null)'\n | self.nul == null\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s == null"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s == null\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(string, null)'\n | self.s == null\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == null"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == null\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(int, null)'\n | self.n == null\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o == null"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1.0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1.0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(int, double)'\n | self.n == 1.0\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n < 1.5"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n < self.d"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n + 1.5 == 2.0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n + 1.5 == 2.0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_+_' applied to '(int, double)'\n | self.n + 1.5 == 2.0\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n + self.d == 2.0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n + self.d == 2.0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_+_' applied to '(int, double)'\n | self.n + self.d == 2.0\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1u"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1u\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_==_' applied to '(int, uint)'\n | self.n == 1u\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n < 1u"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "!self.b"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "!self.n"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"!self.n\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: found no matching overload for '!_' applied to '(int)'\n | !self.n\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "-self.s == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"-self.s == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: found no matching overload for '-_' applied to '(string)'\n | -self.s == 'a'\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "-self.n == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "--self.n == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "!!self.b"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b ? 1 : 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.b ? 1 : 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b ? true : 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.b ? true : 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_?_:_' applied to '(bool, bool, string)'\n | self.b ? true : 'a'\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n ? true : false"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n ? true : false\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_?_:_' applied to '(int, bool, bool)'\n | self.n ? true : false\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b ? true : false"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b && 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.b \\u0026\\u0026 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: expected type 'bool' but found 'int'\n | self.b && 1\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 && self.b"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 \\u0026\\u0026 self.b\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: expected type 'bool' but found 'int'\n | 1 && self.b\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.b || self.s"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.b || self.s\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: expected type 'bool' but found 'string'\n | self.b || self.s\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l[0] == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l['a'] == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l['a'] == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for '_[_]' applied to '(list(string), string)'\n | self.l['a'] == 'a'\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l[0] == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l[0] == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(string, int)'\n | self.l[0] == 1\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: type 'list(string)' does not support field selection\n | self.l.foo\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l + ['a'] == self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l + [1] == self.l"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l + [1] == self.l\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_+_' applied to '(list(string), list(int))'\n | self.l + [1] == self.l\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'a' in self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 in self.l"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 in self.l\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: found no matching overload for '@in' applied to '(int, list(string))'\n | 1 in self.l\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'a' in self.m"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 in self.m"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 in self.m\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: found no matching overload for '@in' applied to '(int, map(string, string))'\n | 1 in self.m\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'a' in self.s"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"'a' in self.s\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: found no matching overload for '@in' applied to '(string, string)'\n | 'a' in self.s\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ll.all(x, x.all(y, y > 1))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ll.flatten().size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ll.flatten(1).size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ll.flatten('a').size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.ll.flatten('a').size() \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: found no matching overload for 'flatten' applied to 'list(list(int)).(string)'\n | self.ll.flatten('a').size() > 1\n | ...............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.lo.all(x, x.q == 'a')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.lo.all(x, x.r == 'a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.lo.all(x, x.r == 'a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:17: undefined field 'r'\n | self.lo.all(x, x.r == 'a')\n | ................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ml.all(x, x.k == 'a' && x.v > 1)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ml.exists(x, x.k)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.ml.exists(x, x.k)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:20: expected type 'bool' but found 'string'\n | self.ml.exists(x, x.k)\n | ...................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "oldSelf.n == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "oldSelf == self"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self == oldSelf"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "foo == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "foo.bar == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo.bar == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo.bar == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "foo(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'foo' (in container '')\n | foo(1)\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "foo.bar(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo.bar(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo.bar(1)\n | ^\nERROR: <input>:1:8: undeclared reference to 'bar' (in container '')\n | foo.bar(1)\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.foo(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.foo(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: undeclared reference to 'foo' (in container '')\n | self.foo(1)\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.foo(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.foo(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: undeclared reference to 'foo' (in container '')\n | self.s.foo(1)\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.startsWith(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.startsWith(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: found no matching overload for 'startsWith' applied to 'string.(int)'\n | self.s.startsWith(1)\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.startsWith('a', 'b')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.startsWith('a', 'b')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: found no matching overload for 'startsWith' applied to 'string.(string, string)'\n | self.s.startsWith('a', 'b')\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.startsWith()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.startsWith()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: found no matching overload for 'startsWith' applied to 'string.()'\n | self.s.startsWith()\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "startsWith('a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"startsWith('a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for 'startsWith' applied to '(string)'\n | startsWith('a')\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.matches('[')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.matches('[')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: invalid matches argument\n | self.s.matches('[')\n | ...............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.matches('a+')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "matches('[', self.s)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"matches('[', self.s)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: invalid matches argument\n | matches('[', self.s)\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "matches(self.s, '[')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"matches(self.s, '[')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: program instantiation failed: error parsing regexp: missing closing ]: `[`"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.matches(self.e)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.find('a') == ''"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.findAll('a').size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.findAll('a', 1).size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.findAll('a', '1').size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.findAll('a', '1').size() \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: found no matching overload for 'findAll' applied to 'string.(string, string)'\n | self.s.findAll('a', '1').size() > 1\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "isURL(self.s)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "url(self.s).getHost() == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "url(self.s).getFoo() == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"url(self.s).getFoo() == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:19: undeclared reference to 'getFoo' (in container '')\n | url(self.s).getFoo() == 'a'\n | ..................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "url(self.s).foo == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"url(self.s).foo == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: unexpected failed resolution of 'kubernetes.URL'\n | url(self.s).foo == 'a'\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "url(1) == url('a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"url(1) == url('a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: found no matching overload for 'url' applied to '(int)'\n | url(1) == url('a')\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "url(self.s) == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"url(self.s) == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:13: found no matching overload for '_==_' applied to '(kubernetes.URL, string)'\n | url(self.s) == 'a'\n | ............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "isIP(self.s) && ip(self.s).family() == 4"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "ip(self.s).foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"ip(self.s).foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: type 'net.IP' does not support field selection\n | ip(self.s).foo\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "ip.isCanonical('1.1.1.1')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "ip.foo('a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"ip.foo('a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'ip' (in container '')\n | ip.foo('a')\n | ^\nERROR: <input>:1:7: undeclared reference to 'foo' (in container '')\n | ip.foo('a')\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(ip('1.1.1.1')) == net.IP"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cidr('10.0.0.0/8').containsIP('10.0.0.1')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cidr('10.0.0.0/8').containsIP(ip('10.0.0.1'))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cidr('10.0.0.0/8').containsIP(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"cidr('10.0.0.0/8').containsIP(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:30: found no matching overload for 'containsIP' applied to 'net.CIDR.(int)'\n | cidr('10.0.0.0/8').containsIP(1)\n | .............................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cidr('10.0.0.0/8').ip().family() == 4"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "string(ip('1.1.1.1')) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "quantity('1Gi').isGreaterThan(quantity('1'))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "quantity('1').add(1).sub(quantity('1')).asInteger() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "quantity(1) == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"quantity(1) == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: found no matching overload for 'quantity' applied to '(int)'\n | quantity(1) == 1\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "isQuantity('1')"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sign(quantity('1')) == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "quantity('1') > quantity('2')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"quantity('1') \\u003e quantity('2')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: found no matching overload for '_>_' applied to '(kubernetes.Quantity, kubernetes.Quantity)'\n | quantity('1') > quantity('2')\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(quantity('1')) == kubernetes.Quantity"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"type(quantity('1')) == kubernetes.Quantity\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:24: undeclared reference to 'kubernetes' (in container '')\n | type(quantity('1')) == kubernetes.Quantity\n | .......................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "quantity('1').foo == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"quantity('1').foo == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:14: unexpected failed resolution of 'kubernetes.Quantity'\n | quantity('1').foo == 1\n | .............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "semver('1.0.0').major() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "isSemver('v1', true)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "semver('1.0.0') < semver('2.0.0')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"semver('1.0.0') \\u003c semver('2.0.0')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:17: found no matching overload for '_<_' applied to '(kubernetes.Semver, kubernetes.Semver)'\n | semver('1.0.0') < semver('2.0.0')\n | ................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "format.dns1123Label().validate('a').hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "format.named('x').hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "format.foo()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"format.foo()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'format' (in container '')\n | format.foo()\n | ^\nERROR: <input>:1:11: undeclared reference to 'foo' (in container '')\n | format.foo()\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "!format.dns1123Label().validate(self.s).hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.format([1]) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'%s %d'.format([self.s, 1]) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'%s %d'.format('a') == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"'%s %d'.format('a') == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: found no matching overload for 'format' applied to 'string.(string)'\n | '%s %d'.format('a') == 'a'\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sets.contains(self.l, ['a'])"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sets.contains(self.l, [1])"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"sets.contains(self.l, [1])\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:14: found no matching overload for 'sets.contains' applied to '(list(string), list(int))'\n | sets.contains(self.l, [1])\n | .............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sets.foo(self.l)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"sets.foo(self.l)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'sets' (in container '')\n | sets.foo(self.l)\n | ^\nERROR: <input>:1:9: undeclared reference to 'foo' (in container '')\n | sets.foo(self.l)\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.isSorted()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.sum() == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.sum() == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for 'sum' applied to 'list(string).()'\n | self.l.sum() == 1\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.min() == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.max() > 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.indexOf('a') == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.lastIndexOf(1) == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.lastIndexOf(1) == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:19: found no matching overload for 'lastIndexOf' applied to 'list(string).(int)'\n | self.l.lastIndexOf(1) == 1\n | ..................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.sort() == self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.sortBy(x, x.size()) == self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.lo.sortBy(x, x.q).size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.distinct().size() == self.l.size()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.first().hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.last().orValue('a') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.slice(0, 1) == ['a']"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.reverse() == self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "lists.range(3).all(x, x < 3)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.lowerAscii() == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.charAt(0) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.indexOf('a') == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.split(',').size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.join(',') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.substring(0, 1).trim().replace('a', 'b') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "strings.quote(self.s) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.reverse() == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s.reverse() == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: found no matching overload for 'reverse' applied to 'string.()'\n | self.s.reverse() == 'a'\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "optional.of(1).hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "optional.none().hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.?n.hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.?foo.hasValue()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.?foo.hasValue()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'foo'\n | self.?foo.hasValue()\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.?y.orValue('a') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.?y.orValue(1) == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.?y.orValue(1) == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: found no matching overload for 'orValue' applied to 'optional_type(string).(int)'\n | self.o.?y.orValue(1) == 1\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.?y.optMap(x, x.size()).orValue(1) == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.?y.optMap(1, x.size()).orValue(1) == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o.?y.optMap(1, x.size()).orValue(1) == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: optMap() variable name must be a simple identifier\n | self.o.?y.optMap(1, x.size()).orValue(1) == 1\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o.?y.optFlatMap(x, optional.of(x)).hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m[?'a'].hasValue()"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l[?0].orValue('') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.?o.y.orValue('') == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[?self.?n].size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{?'a': self.?n}.size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[?1].size() == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[?1].size() == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: expected type 'optional_type(int)' but found 'int'\n | [?1].size() == 1\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1, 'a'].size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[1, 'a'].size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: expected type 'int' but found 'string'\n | [1, 'a'].size() == 2\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1, 2.0].size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[1, 2.0].size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: expected type 'int' but found 'double'\n | [1, 2.0].size() == 2\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1, self.ios].size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[1, self.ios].size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: expected type 'int' but found 'dyn'\n | [1, self.ios].size() == 2\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{'a': 1, 'b': 'c'}.size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{'a': 1, 'b': 'c'}.size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: expected type 'int' but found 'string'\n | {'a': 1, 'b': 'c'}.size() == 2\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{1: 1, 'b': 2}.size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{1: 1, 'b': 2}.size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: expected type 'int' but found 'string'\n | {1: 1, 'b': 2}.size() == 2\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "['a', 1, 'b', 2.0].size() == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"['a', 1, 'b', 2.0].size() == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: expected type 'string' but found 'int'\n | ['a', 1, 'b', 2.0].size() == 2\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{}.size() == 0"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[].size() == 0"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[] == self.l"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{} == self.m"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[[], [1]].size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[null, 1].size() == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[null, 1].size() == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: expected type 'null' but found 'int'\n | [null, 1].size() == 1\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "authorizer.path('/x').check('get').allowed()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"authorizer.path('/x').check('get').allowed()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'authorizer' (in container '')\n | authorizer.path('/x').check('get').allowed()\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "authorizer"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"authorizer\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'authorizer' (in container '')\n | authorizer\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "request.name == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"request.name == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'request' (in container '')\n | request.name == 'a'\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "object.x"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"object.x\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'object' (in container '')\n | object.x\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "variables.x"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"variables.x\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "params.x"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"params.x\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'params' (in container '')\n | params.x\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "device.driver == 'a'"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"device.driver == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'device' (in container '')\n | device.driver == 'a'\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cel.bind(x, 1, x == 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"cel.bind(x, 1, x == 1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'cel' (in container '')\n | cel.bind(x, 1, x == 1)\n | ^\nERROR: <input>:1:9: undeclared reference to 'bind' (in container '')\n | cel.bind(x, 1, x == 1)\n | ........^\nERROR: <input>:1:10: undeclared reference to 'x' (in container '')\n | cel.bind(x, 1, x == 1)\n | .........^\nERROR: <input>:1:16: undeclared reference to 'x' (in container '')\n | cel.bind(x, 1, x == 1)\n | ...............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "dyn(self.n) == 'a'"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "dyn(self.n).foo == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "int(self.s) == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "int(self.b) == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"int(self.b) == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: found no matching overload for 'int' applied to '(bool)'\n | int(self.b) == 1\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "string(self.l) == ''"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"string(self.l) == ''\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for 'string' applied to '(list(string))'\n | string(self.l) == ''\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "string(self.n) == ''"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "bool(self.s)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "bool(self.n)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"bool(self.n)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: found no matching overload for 'bool' applied to '(int)'\n | bool(self.n)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "uint(self.n) == 1u"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "double(self.s) == 1.0"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "bytes(self.s) == b''"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "timestamp(self.s) == self.dt"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "duration(1) == self.du"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"duration(1) == self.du\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:10: invalid duration argument\n | duration(1) == self.du\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.n) == int"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.l) == list"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.m) == map"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self.o) == int"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(self) == foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"type(self) == foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: undeclared reference to 'foo' (in container '')\n | type(self) == foo\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type(1) == type"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "int"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"int\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "int == int"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "type"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"type\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "Foo{}"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"Foo{}\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'Foo' (in container '')\n | Foo{}\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "Foo{a: 1} == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"Foo{a: 1} == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'Foo' (in container '')\n | Foo{a: 1} == 1\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o{x: 1}"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.o{x: 1}\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: undeclared reference to 'self.o' (in container '')\n | self.o{x: 1}\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "google.protobuf.Duration"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"google.protobuf.Duration\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "int{}"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"int{}\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: 'int' is not a message type\n | int{}\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt.getFullYear() == 2020"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt.getFullYear('UTC') == 2020"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt.getFullYear(1) == 2020"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.dt.getFullYear(1) == 2020\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:20: found no matching overload for 'getFullYear' applied to 'timestamp.(int)'\n | self.dt.getFullYear(1) == 2020\n | ...................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.du.getHours() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.du.getFullYear() == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.du.getFullYear() == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:20: found no matching overload for 'getFullYear' applied to 'duration.()'\n | self.du.getFullYear() == 1\n | ...................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.dt.getSeconds('a') == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'abc' < 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"'abc' \\u003c 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for '_<_' applied to '(string, int)'\n | 'abc' < 1\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "true < false"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l < self.l"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l \\u003c self.l\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_<_' applied to '(list(string), list(string))'\n | self.l < self.l\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n % 2 == 0"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.d % 2.0 == 0.0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.d % 2.0 == 0.0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_%_' applied to '(double, double)'\n | self.d % 2.0 == 0.0\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n * 'a' == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n * 'a' == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_*_' applied to '(int, string)'\n | self.n * 'a' == 1\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n / 0 == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s - 'a' == ''"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s - 'a' == ''\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_-_' applied to '(string, string)'\n | self.s - 'a' == ''\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 + 'a' == 2 && 'b' - 1 == 3"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 + 'a' == 2 \\u0026\\u0026 'b' - 1 == 3\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: found no matching overload for '_+_' applied to '(int, string)'\n | 1 + 'a' == 2 && 'b' - 1 == 3\n | ..^\nERROR: <input>:1:21: found no matching overload for '_-_' applied to '(string, int)'\n | 1 + 'a' == 2 && 'b' - 1 == 3\n | ....................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.x == 1 && self.y == 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.x == 1 \\u0026\\u0026 self.y == 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'x'\n | self.x == 1 && self.y == 2\n | ....^\nERROR: <input>:1:20: undefined field 'y'\n | self.x == 1 && self.y == 2\n | ...................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.x.y.z == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.x.y.z == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'x'\n | self.x.y.z == 1\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "a + b + c == d"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"a + b + c == d\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'a' (in container '')\n | a + b + c == d\n | ^\nERROR: <input>:1:5: undeclared reference to 'b' (in container '')\n | a + b + c == d\n | ....^\nERROR: <input>:1:9: undeclared reference to 'c' (in container '')\n | a + b + c == d\n | ........^\nERROR: <input>:1:14: undeclared reference to 'd' (in container '')\n | a + b + c == d\n | .............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1 &&"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1 \\u0026\\u0026\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.n == 1 &&\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1 ||"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1 ||\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.n == 1 ||\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: Syntax error: extraneous input ')' expecting <EOF>\n | self.n == 1)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "(self.n == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"(self.n == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:13: Syntax error: missing ')' at '<EOF>'\n | (self.n == 1\n | ............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == "}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == \",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.n == \n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "== 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"== 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: extraneous input '==' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self."}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:6: Syntax error: no viable alternative at input '.'\n | self.\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self..n"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self..n\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:6: Syntax error: no viable alternative at input '..'\n | self..n\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n n"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n n\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: extraneous input 'n' expecting <EOF>\n | self.n n\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n = 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n = 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: token recognition error at: '= '\n | self.n = 1\n | .......^\nERROR: <input>:1:10: Syntax error: extraneous input '1' expecting <EOF>\n | self.n = 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n === 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n === 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:10: Syntax error: token recognition error at: '= '\n | self.n === 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1;"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n == 1;\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: Syntax error: token recognition error at: ';'\n | self.n == 1;\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n & 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n \\u0026 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: token recognition error at: '& '\n | self.n & 1\n | .......^\nERROR: <input>:1:10: Syntax error: extraneous input '1' expecting <EOF>\n | self.n & 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n | 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n | 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: token recognition error at: '| '\n | self.n | 1\n | .......^\nERROR: <input>:1:10: Syntax error: extraneous input '1' expecting <EOF>\n | self.n | 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self n"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self n\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:6: Syntax error: extraneous input 'n' expecting <EOF>\n | self n\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'abc"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"'abc\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: ''abc'\n | 'abc\n | ^\nERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | 'abc\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"abc"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\"abc\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '\"abc'\n | \"abc\n | ^\nERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | \"abc\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"a\\q\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\"a\\\\q\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '\"a\\q'\n | \"a\\q\"\n | ^\nERROR: <input>:1:5: Syntax error: token recognition error at: '\"'\n | \"a\\q\"\n | ....^\nERROR: <input>:1:6: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | \"a\\q\"\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "r'a\\q' == self.s"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l["}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l[\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', '?', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.l[\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l[0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l[0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: Syntax error: missing ']' at '<EOF>'\n | self.l[0\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l]"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l]\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: extraneous input ']' expecting <EOF>\n | self.l]\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1,2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[1,2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {']', ','}\n | [1,2\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1,,2]"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"[1,,2]\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: Syntax error: mismatched input ',' expecting ']'\n | [1,,2]\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{1:2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{1:2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {'}', ','}\n | {1:2\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{1}"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{1}\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: Syntax error: mismatched input '}' expecting ':'\n | {1}\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{a:}"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{a:}\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: Syntax error: mismatched input '}' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | {a:}\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: undeclared reference to 'all' (in container '')\n | self.l.all(x)\n | ..........^\nERROR: <input>:1:12: undeclared reference to 'x' (in container '')\n | self.l.all(x)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, )"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x, )\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: Syntax error: mismatched input ')' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self.l.all(x, )\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, y, z, w)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x, y, z, w)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: undeclared reference to 'all' (in container '')\n | self.l.all(x, y, z, w)\n | ..........^\nERROR: <input>:1:12: undeclared reference to 'x' (in container '')\n | self.l.all(x, y, z, w)\n | ...........^\nERROR: <input>:1:15: undeclared reference to 'y' (in container '')\n | self.l.all(x, y, z, w)\n | ..............^\nERROR: <input>:1:18: undeclared reference to 'z' (in container '')\n | self.l.all(x, y, z, w)\n | .................^\nERROR: <input>:1:21: undeclared reference to 'w' (in container '')\n | self.l.all(x, y, z, w)\n | ....................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: undeclared reference to 'all' (in container '')\n | self.l.all()\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "all(x, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"all(x, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: undeclared reference to 'all' (in container '')\n | all(x, true)\n | ...^\nERROR: <input>:1:5: undeclared reference to 'x' (in container '')\n | all(x, true)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "true ? false"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"true ? false\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:13: Syntax error: mismatched input '<EOF>' expecting ':'\n | true ? false\n | ............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "true ?"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"true ?\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | true ?\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "? true : false"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"? true : false\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: extraneous input '?' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | ? true : false\n | ^\nERROR: <input>:1:8: Syntax error: mismatched input ':' expecting <EOF>\n | ? true : false\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "true : false"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"true : false\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:6: Syntax error: mismatched input ':' expecting <EOF>\n | true : false\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 2"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 2\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: Syntax error: extraneous input '2' expecting <EOF>\n | 1 2\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1."}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1.\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:3: Syntax error: no viable alternative at input '.'\n | 1.\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": ".5 == 0.5"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1.5.5"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1.5.5\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: Syntax error: extraneous input '.5' expecting <EOF>\n | 1.5.5\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "0x"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"0x\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:2: Syntax error: extraneous input 'x' expecting <EOF>\n | 0x\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "0xff == 255"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1u"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1u\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "99999999999999999999 == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"99999999999999999999 == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: invalid int literal\n | 99999999999999999999 == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "-9223372036854775808 < 0"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "9223372036854775808 == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"9223372036854775808 == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: invalid int literal\n | 9223372036854775808 == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1e400 == 1.0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1e400 == 1.0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: invalid double literal\n | 1e400 == 1.0\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "18446744073709551616u == 1u"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"18446744073709551616u == 1u\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: invalid uint literal\n | 18446744073709551616u == 1u\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "@"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"@\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '@'\n | @\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | @\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "#"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"#\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '#'\n | #\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | #\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "$"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"$\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '$'\n | $\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | $\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n == 1 // comment"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "// only"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"// only\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | // only\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "%"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"%\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: mismatched input '%' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | %\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | %\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "^"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"^\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '^'\n | ^\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | ^\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "~"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"~\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '~'\n | ~\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | ~\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "`a`"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"`a`\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: mismatched input '`a`' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | `a`\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\\"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\\\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '\\'\n | \\\n | ^\nERROR: <input>:1:2: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | \\\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "for == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"for == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: for\n | for == 1\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "if"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"if\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: if\n | if\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "let x = 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"let x = 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: let\n | let x = 1\n | ^\nERROR: <input>:1:5: Syntax error: mismatched input 'x' expecting <EOF>\n | let x = 1\n | ....^\nERROR: <input>:1:7: Syntax error: token recognition error at: '= '\n | let x = 1\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "namespace == \"a\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"namespace == \\\"a\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: namespace\n | namespace == \"a\"\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.for == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.for == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'for'\n | self.for == 1\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "while(1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"while(1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: while\n | while(1)\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "return true"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"return true\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: return\n | return true\n | ^\nERROR: <input>:1:8: Syntax error: extraneous input 'true' expecting <EOF>\n | return true\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "true.foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"true.foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: type 'bool' does not support field selection\n | true.foo\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "null"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"null\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "null == null"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "null.foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"null.foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: type 'null' does not support field selection\n | null.foo\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "false"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "in"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"in\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: mismatched input 'in' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | in\n | ^\nERROR: <input>:1:3: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | in\n | ..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1 in"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1 in\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | 1 in\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "in [1]"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"in [1]\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: extraneous input 'in' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | in [1]\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "as"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"as\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: as\n | as\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "import"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"import\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: reserved identifier: import\n | import\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n != null"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n != null\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '_!=_' applied to '(int, null)'\n | self.n != null\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s in [\"a\", \"b\"]"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n in [1, 2, 3]"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n in [\"a\"]"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n in [\\\"a\\\"]\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:8: found no matching overload for '@in' applied to '(int, list(string))'\n | self.n in [\"a\"]\n | .......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l in [[\"a\"]]"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"é\" + 1 == \"a\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\"é\\\" + 1 == \\\"a\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: found no matching overload for '_+_' applied to '(string, int)'\n | \"é\" + 1 == \"a\"\n | .．..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s == \"日本\" + 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s == \\\"日本\\\" + 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: found no matching overload for '_+_' applied to '(string, int)'\n | self.s == \"日本\" + 1\n | ...........．．..^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s == \"日本\" && foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s == \\\"日本\\\" \\u0026\\u0026 foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:19: undeclared reference to 'foo' (in container '')\n | self.s == \"日本\" && foo\n | ...........．．.....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\tself.n == foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\tself.n == foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: undeclared reference to 'foo' (in container '')\n |  self.n == foo\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.matches(\"\\\\d\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s.matches(r\"\\d\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n > 1 && (self.n < 3 || self.s == 1) && foo"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n \\u003e 1 \\u0026\\u0026 (self.n \\u003c 3 || self.s == 1) \\u0026\\u0026 foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:37: found no matching overload for '_==_' applied to '(string, int)'\n | self.n > 1 && (self.n < 3 || self.s == 1) && foo\n | ....................................^\nERROR: <input>:1:46: undeclared reference to 'foo' (in container '')\n | self.n > 1 && (self.n < 3 || self.s == 1) && foo\n | .............................................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "!(self.n)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"!(self.n)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: found no matching overload for '!_' applied to '(int)'\n | !(self.n)\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "[1][0] == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{\"a\":1}[\"a\"] == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{\"a\":1}.a == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "{\"a\":1}.b == \"x\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"{\\\"a\\\":1}.b == \\\"x\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int, string)'\n | {\"a\":1}.b == \"x\"\n | ..........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n[0]"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n[0]\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for '_[_]' applied to '(int, int)'\n | self.n[0]\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.s[0] == \"a\""}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.s[0] == \\\"a\\\"\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: found no matching overload for '_[_]' applied to '(string, int)'\n | self.s[0] == \"a\"\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n.x.y"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n.x.y\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: type 'int' does not support field selection\n | self.n.x.y\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undeclared reference to 'self' (in container '')\n | self()\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: undeclared reference to 'n' (in container '')\n | self.n()\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "(self.n)()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"(self.n)()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:9: Syntax error: mismatched input '(' expecting <EOF>\n | (self.n)()\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"a\"()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"\\\"a\\\"()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:4: Syntax error: mismatched input '(' expecting <EOF>\n | \"a\"()\n | ...^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "1()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:2: Syntax error: mismatched input '(' expecting <EOF>\n | 1()\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.size() == 1 && self.m.keys()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.m.size() == 1 \\u0026\\u0026 self.m.keys()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:34: undeclared reference to 'keys' (in container '')\n | self.m.size() == 1 && self.m.keys()\n | .................................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "cel.@mapInsert(self.m, self.m)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"cel.@mapInsert(self.m, self.m)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: Syntax error: token recognition error at: '@'\n | cel.@mapInsert(self.m, self.m)\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "@result"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"@result\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: Syntax error: token recognition error at: '@'\n | @result\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "__result__"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"__result__\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to '__result__' (in container '')\n | __result__\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(__result__, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(__result__, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: iteration variable overwrites accumulator variable\n | self.l.all(__result__, true)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(__result__, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.map(__result__, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: iteration variable overwrites accumulator variable\n | self.l.map(__result__, true)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(@result, true)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(@result, true)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:12: Syntax error: token recognition error at: '@'\n | self.l.all(@result, true)\n | ...........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists(x, y)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.exists(x, y)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: undeclared reference to 'y' (in container '')\n | self.l.exists(x, y)\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists(x, x.foo)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.exists(x, x.foo)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:19: type 'string' does not support field selection\n | self.l.exists(x, x.foo)\n | ..................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(self, true)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, self.n == x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x, self.n == x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:22: found no matching overload for '_==_' applied to '(int, string)'\n | self.l.all(x, self.n == x)\n | .....................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.all(x, x)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:15: expected type 'bool' but found 'string'\n | self.l.all(x, x)\n | ..............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists(x, 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.exists(x, 1)\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:18: expected type 'bool' but found 'int'\n | self.l.exists(x, 1)\n | .................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.filter(x, 1).size()>0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.filter(x, 1).size()\\u003e0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:14: found no matching overload for '_?_:_' applied to '(int, list(string), list(string))'\n | self.l.filter(x, 1).size()>0\n | .............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(x, x).map(y, y + 1).size()>0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.map(x, x).map(y, y + 1).size()\\u003e0\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:27: found no matching overload for '_+_' applied to '(string, int)'\n | self.l.map(x, x).map(y, y + 1).size()>0\n | ..........................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.exists(x, x == y) && x"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.exists(x, x == y) \\u0026\\u0026 x\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:23: undeclared reference to 'y' (in container '')\n | self.l.exists(x, x == y) && x\n | ......................^\nERROR: <input>:1:29: undeclared reference to 'x' (in container '')\n | self.l.exists(x, x == y) && x\n | ............................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, self.ul.all(y, x != y))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, self.ul.exists_one(y, x == y))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.contains(\"a\") && self.big.matches(\"a*b\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.matches(\"a.*b.*c\"))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, self.ul.all(y, self.ul.all(z, x+y+z != \"\")))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, self.l.all(y, x != y))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.all(k, self.m[k].size() < 5)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ml.all(x, self.ml.exists_one(y, x.k == y.k))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.lo.all(x, self.lo.exists(y, y.q == x.q))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 3.1x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big == self.big + self.big"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.join(\",\").size() > 3"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.map(x, x + x).all(y, y.size() > 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.filter(x, x != \"\").size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.468006x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.split(\",\").all(x, x != \"\")"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.321205x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.findAll(\"a\").all(x, x.size() < 3)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.9x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.replace(\"a\",\"bb\").size() < 5"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.sort() == self.ul"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.isSorted()"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "isURL(self.big) && url(self.big).getQuery().all(k, k != \"\")"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, isQuantity(x))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.format([1]) == \"\""}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "'%s'.format([self.big]) == ''"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sets.intersects(self.ul, self.ul)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "sets.equivalent(self.l, self.l)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.indexOf(\"a\") == 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.distinct() == self.ul"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.anyobj == self.anyobj"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m == self.m"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.o == self.o"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.emb == self.emb"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul == self.ul"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x in self.ul)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, x in self.m)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.m.all(k, v, v.size() < 5 && k.contains(\"a\"))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.transformList(i, v, v).size() > 0"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.363149x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, format.dns1123Label().validate(x).hasValue())"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, ip(x).family() == 4)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, cidr(x).containsIP(\"1.1.1.1\"))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, quantity(x).isLessThan(quantity(\"1\")))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, semver(x).major() == 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.startsWith(\"a\") && x.endsWith(\"b\") && x.contains(\"c\"))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, duration(x) > duration(\"1h\"))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, timestamp(x) > timestamp(\"2020-01-01T00:00:00Z\"))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, int(x) > 1)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, string(x) == bytes(x).size().format([x]))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.ul.all(x, string(x) == bytes(x).size().format([x]))\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:51: found no matching overload for 'format' applied to 'int.(list(string))'\n | self.ul.all(x, string(x) == bytes(x).size().format([x]))\n | ..................................................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.lowerAscii() == x.upperAscii())"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.charAt(1) == \"a\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.trim().substring(1).indexOf(\"a\") > 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, self.b ? x == \"a\" : x == \"b\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, has(self.o.y) && self.o.y == x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.all(x, x == \"a\" || x == \"b\" || x == \"c\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, {\"a\": x}[\"a\"] == x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, [x, x][0] == x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.flatten().size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.ul.flatten().size() \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: found no matching overload for 'flatten' applied to 'list(string).()'\n | self.ul.flatten().size() > 1\n | ...............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ll.all(x, x.sum() > 1 && x.min() > 0)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.slice(0,1).size() == 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.reverse() == self.ul"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "lists.range(self.n).all(x, x > 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.first().orValue(\"\") == \"\""}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul[?0].orValue(\"\") == \"\""}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.sortBy(x, x.size()).size() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.big.matches(self.big)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.all(x, x.matches(self.big))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.map(x, self.ul.map(y, x + y)).all(z, z.size() > 1)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.map(x, x.size()).sum() > 1"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.6x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.filter(x, x == \"a\").all(y, y == \"a\")"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 2.0x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "\"a\" + self.big + \"b\" == \"c\""}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.l.map(x, x+x+x).all(y, y == \"a\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "dyn(self.ul).all(x, x == 1)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ios.all(x, x)"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.258291x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ul.exists(x, self.m[x] == \"a\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.mi.all(k, self.mi[k] > 1)"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.mi.exists(k, k.contains(\"a\"))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.ml.map(x, x.k).exists(k, k == \"a\")"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.lo.map(x, x.q).all(q, q.matches(\"a+\"))"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.by.size() < 10 && string(self.by) == \"a\""}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "strings.quote(self.big).size() > 1"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n ==\n 1", "message": "m"}]}
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n ==\n foo", "message": "m"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n ==\\n foo\",\"Message\":\"m\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:2:2: undeclared reference to 'foo' (in container '')\n |  foo\n | .^"
- change: {"/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations": [{"rule": "self.n\n== 'a'\n&& foo", "message": "m"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.n\\n== 'a'\\n\\u0026\\u0026 foo\",\"Message\":\"m\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:2:1: found no matching overload for '_==_' applied to '(int, string)'\n | == 'a'\n | ^\nERROR: <input>:3:4: undeclared reference to 'foo' (in container '')\n | && foo\n | ...^"
- kubernetes: "1.37"
  change: {/spec/versions/0/schema/openAPIV3Schema/x-kubernetes-validations: [{rule: "self.metadata.name.contains(self.metadata.generateName)"}]}
- kubernetes: "1.37"
  change: {/spec/versions/0/schema/openAPIV3Schema/x-kubernetes-validations: [{rule: "self.spec.ul.all(x, self.metadata.name.contains('a'))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 11.3x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of 1.132461x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- kubernetes: "1.37"
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/metadata: {type: object, properties: {name: {type: string, maxLength: 20}}}, /spec/versions/0/schema/openAPIV3Schema/x-kubernetes-validations: [{rule: "self.spec.ul.all(x, self.metadata.name.contains('a'))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.468005x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- kubernetes: "1.37"
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: "self.l.all(x, matches(self.big, '^[a-z]+[0-9]+[a-z]+[0-9]+[a-z]+$'))"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 1.258295x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- kubernetes: "1.37"
  change: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: "self.l.includes('a')"}]}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.l.includes('a')\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:16: undeclared reference to 'includes' (in container '')\n | self.l.includes('a')\n | ...............^"
update:
- kubernetes: "1.37"
  from: {/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations: [{rule: "self.l.includes('a')"}]}
  change: {/spec/versions/0/schema/openAPIV3Schema/description: A stored rule can call a function that a new one cannot.}
