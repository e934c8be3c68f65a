# Source: the answers of ValidateCustomResourceDefinition and ValidateCustomResourceDefinitionUpdate in
# apiextensions-apiserver/pkg/apis/apiextensions/validation of Kubernetes 1.36 to where rules stand, what they cost
# and what they say besides.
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
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": "1"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Invalid value: {\"Rule\":\"self \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"1\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: messageExpression must evaluate to a string"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": "'a' +"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Invalid value: {\"Rule\":\"self \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"'a' +\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: messageExpression compilation failed: ERROR: <input>:1:6: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | 'a' +\n | .....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": "foo"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Invalid value: {\"Rule\":\"self \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"foo\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: messageExpression compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo\n | ^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": "'a' + string(self)"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Forbidden: estimated messageExpression cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": " "}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].messageExpression: Required value: messageExpression must be non-empty if specified"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "messageExpression": "string(oldSelf)"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self >", "messageExpression": "1"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e\",\"Message\":\"\",\"MessageExpression\":\"1\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "optionalOldSelf": true}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1", "optionalOldSelf": false}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].optionalOldSelf: Invalid value: false: may not be set if oldSelf is not used in rule"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "!oldSelf.hasValue() || self > oldSelf.value()", "optionalOldSelf": true}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf", "optionalOldSelf": true}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e oldSelf\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":true}: compilation failed: ERROR: <input>:1:6: found no matching overload for '_>_' applied to '(int, optional_type(int))'\n | self > oldSelf\n | .....^"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "oldSelf.hasValue()"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"oldSelf.hasValue()\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:17: found no matching overload for 'hasValue' applied to 'int.()'\n | oldSelf.hasValue()\n | ................^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "foo > 1", "optionalOldSelf": true}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"foo \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":true}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo > 1\n | ^"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "1", "optionalOldSelf": true}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":true}: cel expression must evaluate to a bool"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 5, "items": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}]}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Invalid value: \"self > oldSelf\": oldSelf cannot be used on the uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec].properties[l]"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 5, "x-kubernetes-list-type": "set", "items": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}, {"rule": "self > 1"}]}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Invalid value: \"self > oldSelf\": oldSelf cannot be used on the uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec].properties[l]"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 5, "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["k"], "items": {"type": "object", "required": ["k"], "properties": {"k": {"type": "string"}, "v": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}]}}}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 5, "items": {"type": "object", "properties": {"m": {"type": "array", "maxItems": 2, "items": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}]}}}}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.properties[m].items.x-kubernetes-validations[0].rule: Invalid value: \"self > oldSelf\": oldSelf cannot be used on the uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec].properties[l]"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"m": {"type": "object", "maxProperties": 3, "additionalProperties": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}]}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"m": {"type": "object", "x-kubernetes-map-type": "atomic", "properties": {"a": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > oldSelf"}]}}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self == oldSelf && self.matches('a.*')"}]}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Invalid value: \"self == oldSelf && self.matches('a.*')\": oldSelf cannot be used on the uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec].properties[l]"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 10, "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 10, "items": {"type": "string", "maxLength": 10, "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"m": {"type": "object", "additionalProperties": {"type": "object", "properties": {"a": {"type": "string", "x-kubernetes-validations": [{"rule": "self.contains('abc')"}]}}}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[m].additionalProperties.properties[a].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[m].additionalProperties.properties[a].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"m": {"type": "object", "maxProperties": 100, "additionalProperties": {"type": "array", "maxItems": 100, "items": {"type": "array", "maxItems": 100, "items": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1"}, {"rule": "self < 5", "messageExpression": "'a'"}]}}}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l0": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l1": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l2": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l3": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l4": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l5": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l6": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l7": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}, "l8": {"type": "array", "maxItems": 100, "items": {"type": "string", "maxLength": 1000, "x-kubernetes-validations": [{"rule": "self.matches('a.*b.*c')"}]}}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 1000, "items": {"type": "string", "maxLength": 10000, "x-kubernetes-validations": [{"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}, {"rule": "self.contains('aaaaaaaaaabbbbbbbbbb')"}]}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[1].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[2].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[3].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of 2.4x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string"}, "x-kubernetes-validations": [{"rule": "self.size() > 1", "messageExpression": "self.map(x, x + x).join(',')"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-validations[0].messageExpression: Forbidden: estimated messageExpression cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].x-kubernetes-validations[0].messageExpression: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "array", "items": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches(self)"}]}}}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.items.items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.items.items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {}}}, "x-kubernetes-validations": [{"rule": "self.metadata.name == 'a' && self.kind == 'b'"}, {"rule": "self.metadata.labels == 'a'"}, {"rule": "self.spec == self.spec"}, {"rule": "self.foo"}]}}
  errors:
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[1].rule: Invalid value: {\"Rule\":\"self.metadata.labels == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:14: undefined field 'labels'\n | self.metadata.labels == 'a'\n | .............^"
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[3].rule: Invalid value: {\"Rule\":\"self.foo\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'foo'\n | self.foo\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer"}}}}, "x-kubernetes-validations": [{"rule": "self.spec.n > 1 && oldSelf.spec.n < 3"}]}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"metadata": {"type": "object", "properties": {"name": {"type": "string", "maxLength": 5, "x-kubernetes-validations": [{"rule": "self.size() > 1"}]}}, "x-kubernetes-validations": [{"rule": "self.name == 'a'"}, {"rule": "self.labels == 1"}]}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "x-kubernetes-validations": [{"rule": "self.metadata.name.matches('a*')"}], "properties": {"metadata": {"type": "object", "properties": {"name": {"type": "string", "maxLength": 5}}, "x-kubernetes-validations": [{"rule": "self.generateName == 'a'"}]}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"p": {"x-kubernetes-preserve-unknown-fields": true, "x-kubernetes-validations": [{"rule": "self == 1"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[p].x-kubernetes-validations: Internal error: internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"p": {"x-kubernetes-preserve-unknown-fields": true}}}}, "x-kubernetes-validations": [{"rule": "self.spec.p == 1"}]}}
  errors:
  - "spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self.spec.p == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:10: undefined field 'p'\n | self.spec.p == 1\n | .........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"p": {"type": "array", "items": {"x-kubernetes-preserve-unknown-fields": true}, "x-kubernetes-validations": [{"rule": "self.size() > 1"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[p].x-kubernetes-validations: Internal error: internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"p": {"x-kubernetes-int-or-string": true, "x-kubernetes-validations": [{"rule": "self == 1"}, {"rule": "self.matches('a')"}, {"rule": "self.foo > 1"}, {"rule": "type(self) == int ? self < 5 : self.size() < 9"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"p": {"type": "object", "x-kubernetes-embedded-resource": true, "x-kubernetes-preserve-unknown-fields": true, "x-kubernetes-validations": [{"rule": "self.metadata.name == 'a' && self.apiVersion == 'v1'"}, {"rule": "self.foo == 1"}, {"rule": "self.metadata.namespace == 'a'"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[p].x-kubernetes-validations[1].rule: Invalid value: {\"Rule\":\"self.foo == 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'foo'\n | self.foo == 1\n | ....^"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[p].x-kubernetes-validations[2].rule: Invalid value: {\"Rule\":\"self.metadata.namespace == 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:14: undefined field 'namespace'\n | self.metadata.namespace == 'a'\n | .............^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self >"}, {"rule": "self > 'a'"}, {"rule": "self > 1"}, {"rule": "self"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[1].rule: Invalid value: {\"Rule\":\"self \\u003e 'a'\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:6: found no matching overload for '_>_' applied to '(int, string)'\n | self > 'a'\n | .....^"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[3].rule: Invalid value: {\"Rule\":\"self\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: cel expression must evaluate to a bool"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self >"}]}, "a": {"type": "string", "uniqueItems": true, "x-kubernetes-validations": [{"rule": "self >"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[a].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self >", "reason": "X"}]}, "a": {"type": "object", "x-kubernetes-validations": [{"rule": "self.b >"}], "properties": {"b": {"type": "string", "uniqueItems": true}}}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[a].properties[b].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].reason: Unsupported value: \"X\": supported values: \"FieldValueDuplicate\", \"FieldValueForbidden\", \"FieldValueInvalid\", \"FieldValueRequired\""
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"x-kubernetes-validations": [{"rule": "self >"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].type: Required value: must not be empty for specified object fields"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "allOf": [{"minimum": 1}], "x-kubernetes-validations": [{"rule": "self > 1"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1\n&& self < 'a'", "message": "m"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e 1\\n\\u0026\\u0026 self \\u003c 'a'\",\"Message\":\"m\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:2:9: found no matching overload for '_<_' applied to '(int, string)'\n | && self < 'a'\n | ........^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"o": {"type": "object", "properties": {"a": {"type": "integer"}}, "x-kubernetes-validations": [{"rule": "self.a > 1", "fieldPath": ".a"}, {"rule": "self.a > 1", "fieldPath": ".b"}, {"rule": "self.b > 1", "fieldPath": ".a", "reason": "FieldValueForbidden", "message": "x"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[o].x-kubernetes-validations[1].fieldPath: Invalid value: \".b\": must be a valid path"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"o": {"type": "object", "properties": {"if": {"type": "integer"}, "namespace": {"type": "integer"}, "__x": {"type": "integer"}, "a b": {"type": "integer"}, "é": {"type": "integer"}, "-": {"type": "integer"}}, "x-kubernetes-validations": [{"rule": "self.__if__ > 1 && self.__underscores__x > 1 && self.__dash__ > 1"}, {"rule": "self.if > 1"}, {"rule": "self.x > 1"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[o].x-kubernetes-validations[2].rule: Invalid value: {\"Rule\":\"self.x \\u003e 1\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:5: undefined field 'x'\n | self.x > 1\n | ....^"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "default": "a", "x-kubernetes-validations": [{"rule": "self >"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[n].default: Invalid value: \"string\":  in body must be of type integer: \"string\""
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "default": 3, "x-kubernetes-validations": [{"rule": "self > 1"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"s": {"type": "string", "maxLength": 100, "x-kubernetes-validations": [{"rule": "self.replace('a','bbbb').replace('','cc').size() > 1 && self.split(',').map(x, x.trim()).join(';').contains('abc')"}]}}}}}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[s].x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 50, "items": {"type": "string", "maxLength": 30}, "x-kubernetes-validations": [{"rule": "self.all(x, self.exists(y, x == y) && self.indexOf(x) > 1 && self.isSorted() && self.sort() == self && self.distinct().size() > 1)"}, {"rule": "sets.contains(self, self) && self.all(x, x.find('[a-z]+').size() > 1 && self.map(z, z.upperAscii()).exists(w, w == x))"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"o": {"type": "object", "properties": {"a": {"type": "string", "maxLength": 9}, "m": {"type": "object", "maxProperties": 4, "additionalProperties": {"type": "string"}}}, "x-kubernetes-validations": [{"rule": "self.?a.optMap(x, x.size()).orValue(1) > 0 && self.?m['x'].orValue('').size() > 1 && self.m[?'a'].hasValue()"}, {"rule": "self.m.transformMap(k, v, v + k).all(k, k.size() > 1)"}, {"rule": "{'a': self.a, 'b': 'x'}.all(k, k != self.a) && [self.a, 'aaaa'].exists(x, x.matches('a*'))"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"s": {"type": "string", "maxLength": 500, "x-kubernetes-validations": [{"rule": "isURL(self) && url(self).getHost() == 'a' && url(self) == url(self)"}, {"rule": "isIP(self) && ip(self) == ip('1.1.1.1') && cidr(self).containsIP(self) && cidr(self).containsCIDR(self) && ip.isCanonical(self)"}, {"rule": "quantity(self) == quantity('1') && isQuantity(self) && semver(self) == semver('1.0.0')"}, {"rule": "format.dns1123Label().validate(self).hasValue() && format.named('a').value() == format.uri()"}, {"rule": "self.lowerAscii().substring(1, 3).startsWith(self) && self < 'a' && bytes(self) == b'a' && string(bytes(self)) != strings.quote(self) && '%s'.format([self]) == self"}]}}}}}}
- change: {"/spec/versions/0/schema/openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "maxItems": 5, "items": {"type": "array", "maxItems": 6, "items": {"type": "integer"}}, "x-kubernetes-validations": [{"rule": "self.flatten().sum() > 1 && self.slice(0, 2).reverse().size() > 1 && lists.range(10).all(i, i < 20) && self.sortBy(x, x.size()).size() > 1 && self.all(x, x.sort() == x && x.max() > x.min())"}]}}}}}}
update:
- from: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}}]}}
  change: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}}]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- from: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}}]}}
  change: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*c')"}]}}}}}}}}]}}
  errors:
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.validation.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.validation.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
- from: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}}]}}
  change: {"/spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}, "conversion": {"strategy": "None"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"l": {"type": "array", "items": {"type": "string", "x-kubernetes-validations": [{"rule": "self.matches('a.*b')"}]}}}}}}}}, {"name": "v2", "served": true, "storage": false, "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"n": {"type": "integer", "x-kubernetes-validations": [{"rule": "self >"}]}}}}}}}]}}
  errors:
  - "spec.versions[0].schema.openAPIV3Schema.properties[spec].properties[l].items.x-kubernetes-validations[0].rule: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
  - "spec.versions[0].schema.openAPIV3Schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
  - "spec.versions[1].schema.openAPIV3Schema.properties[spec].properties[n].x-kubernetes-validations[0].rule: Invalid value: {\"Rule\":\"self \\u003e\",\"Message\":\"\",\"MessageExpression\":\"\",\"Reason\":null,\"FieldPath\":\"\",\"OptionalOldSelf\":null}: compilation failed: ERROR: <input>:1:7: Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}\n | self >\n | ......^"
