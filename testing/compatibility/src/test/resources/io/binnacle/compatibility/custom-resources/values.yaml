# Validation of custom resources by OpenAPI schemas.
definitions:
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'widgets.{group}'}
  spec:
    group: '{group}'
    scope: Namespaced
    names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList}
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            metadata: {type: object, properties: {name: {type: string, maxLength: 10, pattern: '^[a-z]*$'}}}
            spec:
              type: object
              properties:
                integer: {type: integer}
                int32: {type: integer, format: int32}
                int64: {type: integer, format: int64}
                number: {type: number}
                boolean: {type: boolean}
                string: {type: string}
                bounded: {type: integer, minimum: 1, maximum: 10}
                open: {type: number, minimum: 0, exclusiveMinimum: true, maximum: 1, exclusiveMaximum: true}
                even: {type: integer, multipleOf: 2}
                length: {type: string, minLength: 2, maxLength: 4}
                pattern: {type: string, pattern: '^[a-z]+-[0-9]+$'}
                enum: {type: string, enum: [red, green, blue]}
                numbers: {type: integer, enum: [1, 2]}
                date: {type: string, format: date}
                dateTime: {type: string, format: date-time}
                duration: {type: string, format: duration}
                byte: {type: string, format: byte}
                email: {type: string, format: email}
                hostname: {type: string, format: hostname}
                ipv4: {type: string, format: ipv4}
                ipv6: {type: string, format: ipv6}
                cidr: {type: string, format: cidr}
                mac: {type: string, format: mac}
                uri: {type: string, format: uri}
                uuid: {type: string, format: uuid}
                isbn: {type: string, format: isbn}
                creditcard: {type: string, format: creditcard}
                ssn: {type: string, format: ssn}
                hexcolor: {type: string, format: hexcolor}
                rgbcolor: {type: string, format: rgbcolor}
                password: {type: string, format: password}
                bsonobjectid: {type: string, format: bsonobjectid}
                shortName: {type: string, format: k8s-short-name}
                longName: {type: string, format: k8s-long-name}
                unknown: {type: string, format: shoe-size}
                nullable: {type: string, nullable: true}
                list: {type: array, minItems: 1, maxItems: 3, items: {type: string, maxLength: 3}}
                set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
                objectSet:
                  type: array
                  x-kubernetes-list-type: set
                  items: {type: object, x-kubernetes-map-type: atomic, properties: {a: {type: string}}}
                map:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name, port]
                  items:
                    type: object
                    required: [name]
                    properties: {name: {type: string}, port: {type: integer, default: 80}, value: {type: string}}
                intOrString: {x-kubernetes-int-or-string: true}
                boundedIntOrString:
                  x-kubernetes-int-or-string: true
                  anyOf: [{type: integer}, {type: string}]
                  pattern: '^[0-9]+%$'
                strings: {type: object, minProperties: 1, maxProperties: 2, additionalProperties: {type: string, maxLength: 3}}
                required: {type: object, required: [a, b], properties: {a: {type: string}, b: {type: string}}}
                oneOf:
                  type: object
                  properties: {a: {type: string}, b: {type: string}}
                  oneOf: [{required: [a]}, {required: [b]}]
                anyOf:
                  type: object
                  properties: {a: {type: string}, b: {type: string}}
                  anyOf: [{required: [a]}, {required: [b]}]
                allOf:
                  type: object
                  properties: {a: {type: integer}}
                  allOf: [{properties: {a: {minimum: 2}}}, {properties: {a: {maximum: 1}}}]
                not:
                  type: object
                  properties: {a: {type: string}}
                  not: {required: [a]}
                embedded: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
                free: {type: object, x-kubernetes-preserve-unknown-fields: true}
                anything: {x-kubernetes-preserve-unknown-fields: true}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {}}
rows:

# ---- types

- what: String for an integer
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/integer: '1'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.integer, message: 'Invalid value: "string":
    spec.integer in body must be of type integer: "string"', reason: FieldValueTypeInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.integer: Invalid value: "string":
    spec.integer in body must be of type integer: "string"', metadata: {}, reason: Invalid, status: Failure}
- what: Fraction for an integer
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/integer: 1.5}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": Checked value
    must be of type integer (default format) in spec.integer', reason: FieldValueInvalid}, {field: spec.integer,
    message: 'Invalid value: "number": spec.integer in body must be of type integer: "number"', reason:
    FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [<nil>: Invalid value: "": Checked value must be of type integer (default format) in spec.integer,
    spec.integer: Invalid value: "number": spec.integer in body must be of type integer: "number"]', metadata: {},
    reason: Invalid, status: Failure}
- what: 2.0 is a valid integer and is returned as 2
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"integer": 2.0, "number": 2.0}}'
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {integer: 2, number: 2}}
- what: Integer for a number
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/number: 2}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {number: 2}}
- what: int32 out of range
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/int32: 2147483648}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": Checked value
    must be of type integer with format int32 in spec.int32', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: <nil>: Invalid value: "": Checked value
    must be of type integer with format int32 in spec.int32', metadata: {}, reason: Invalid, status: Failure}
- what: int64 out of range
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"int64": 9223372036854775808}}'
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": Checked value
    must be of type integer with format int64 in spec.int64', reason: FieldValueInvalid}, {field: spec.int64, message:
    'Invalid value: "float64": spec.int64 in body must be of type int64: "float64"', reason: FieldValueTypeInvalid}],
    group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: [<nil>: Invalid
    value: "": Checked value must be of type integer with format int64 in spec.int64, spec.int64: Invalid value:
    "float64": spec.int64 in body must be of type int64: "float64"]', metadata: {}, reason: Invalid, status: Failure}
- what: Largest int64
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"int64": 9223372036854775807}}'
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {int64: 9223372036854775807}}
- what: Numbers with exponents
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"number": 1e30, "integer": 1e3, "free": {"n": 1.5e-9}}}'
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {free: {'n': 1.5e-9}, integer: 1000, number: 1e+30}}
- what: Wrong types in several fields
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/boolean: 'true', /spec/string: 1, /spec/number: many, /spec/list: a, /spec/strings: [a]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.boolean, message: 'Invalid value: "string":
    spec.boolean in body must be of type boolean: "string"', reason: FieldValueTypeInvalid}, {field: spec.list,
    message: 'Invalid value: "string": spec.list in body must be of type array: "string"', reason:
    FieldValueTypeInvalid}, {field: spec.number, message: 'Invalid value: "string": spec.number in body must be of
    type number: "string"', reason: FieldValueTypeInvalid}, {field: spec.string, message: 'Invalid value: "integer":
    spec.string in body must be of type string: "integer"', reason: FieldValueTypeInvalid}, {field: spec.strings,
    message: 'Invalid value: "array": spec.strings in body must be of type object: "array"', reason:
    FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [spec.boolean: Invalid value: "string": spec.boolean in body must be of type boolean: "string",
    spec.list: Invalid value: "string": spec.list in body must be of type array: "string", spec.number: Invalid value:
    "string": spec.number in body must be of type number: "string", spec.string: Invalid value: "integer": spec.string
    in body must be of type string: "integer", spec.strings: Invalid value: "array": spec.strings in body must be of
    type object: "array"]', metadata: {}, reason: Invalid, status: Failure}
- what: String for an object
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: a}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: "string": spec in
    body must be of type object: "string"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid value: "string": spec in body must be of type
    object: "string"', metadata: {}, reason: Invalid, status: Failure}
- what: Missing required object
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: Required value, reason:
    FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec: Required value', metadata: {}, reason: Invalid, status: Failure}
- what: null for a required object is dropped
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: Required value, reason:
    FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec: Required value', metadata: {}, reason: Invalid, status: Failure}

# ---- bounds

- what: minimum and exclusiveMaximum
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/bounded: 0, /spec/open: 1.5}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.bounded, message: 'Invalid value: 0:
    spec.bounded in body should be greater than or equal to 1', reason: FieldValueInvalid}, {field: spec.open,
    message: 'Invalid value: 1.5: spec.open in body should be less than 1', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: [spec.bounded: Invalid
    value: 0: spec.bounded in body should be greater than or equal to 1, spec.open: Invalid value: 1.5: spec.open in
    body should be less than 1]', metadata: {}, reason: Invalid, status: Failure}
- what: exclusiveMinimum at the bound
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/bounded: 10, /spec/open: 0}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.open, message: 'Invalid value: 0: spec.open in
    body should be greater than 0', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: spec.open: Invalid value: 0: spec.open in body should be greater
    than 0', metadata: {}, reason: Invalid, status: Failure}
- what: multipleOf
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/even: 3}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.even, message: 'Invalid value: 3: spec.even in
    body should be a multiple of 2', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: spec.even: Invalid value: 3: spec.even in body should be a
    multiple of 2', metadata: {}, reason: Invalid, status: Failure}
- what: minLength
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/length: a}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.length, message: 'Invalid value: "a":
    spec.length in body should be at least 2 chars long', reason: FieldValueInvalid}], group: '{group}', kind: Widget,
    name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.length: Invalid value: "a": spec.length in
    body should be at least 2 chars long', metadata: {}, reason: Invalid, status: Failure}
- what: maxLength counts characters, not bytes
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/length: äöüß}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {length: "\u00e4\u00f6\u00fc\u00df"}}
- what: maxLength
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/length: abcde}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.length, message: 'Too long: may not be more
    than 4 bytes', reason: FieldValueTooLong}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec.length: Too long: may not be more than 4 bytes', metadata: {}, reason:
    Invalid, status: Failure}
- what: pattern
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/pattern: a1}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.pattern, message: 'Invalid value: "a1":
    spec.pattern in body should match ''^[a-z]+-[0-9]+$''', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.pattern: Invalid value: "a1":
    spec.pattern in body should match ''^[a-z]+-[0-9]+$''', metadata: {}, reason: Invalid, status: Failure}
- what: enum of strings
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/enum: yellow}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.enum, message: 'Unsupported value: "yellow":
    supported values: "red", "green", "blue"', reason: FieldValueNotSupported}], group: '{group}', kind: Widget, name:
    a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.enum: Unsupported value: "yellow": supported
    values: "red", "green", "blue"', metadata: {}, reason: Invalid, status: Failure}
- what: enum of integers
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/numbers: 3}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.numbers, message: 'Unsupported value: 3:
    supported values: "1", "2"', reason: FieldValueNotSupported}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: spec.numbers: Unsupported value: 3: supported values: "1", "2"',
    metadata: {}, reason: Invalid, status: Failure}
- what: maxLength and pattern of metadata.name
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/name: a1-but-far-too-long}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Too long: may not be more
    than 10 bytes', reason: FieldValueTooLong}], group: '{group}', kind: Widget, name: a1-but-far-too-long}, kind:
    Status, message: 'Widget.{group} "a1-but-far-too-long" is invalid: metadata.name: Too long: may not be more than
    10 bytes', metadata: {}, reason: Invalid, status: Failure}

# ---- formats

- what: Invalid date, date-time and duration
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/date: '2026-13-01', /spec/dateTime: yesterday, /spec/duration: 5 parsecs}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.date, message: 'Invalid value: "2026-13-01":
    spec.date in body must be of type date: "2026-13-01"', reason: FieldValueTypeInvalid}, {field: spec.dateTime,
    message: 'Invalid value: "yesterday": spec.dateTime in body must be of type date-time: "yesterday"', reason:
    FieldValueTypeInvalid}, {field: spec.duration, message: 'Invalid value: "5 parsecs": spec.duration in body must be
    of type duration: "5 parsecs"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: [spec.date: Invalid value: "2026-13-01": spec.date in body must
    be of type date: "2026-13-01", spec.dateTime: Invalid value: "yesterday": spec.dateTime in body must be of type
    date-time: "yesterday", spec.duration: Invalid value: "5 parsecs": spec.duration in body must be of type duration:
    "5 parsecs"]', metadata: {}, reason: Invalid, status: Failure}
- what: Valid date, date-time and duration
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/date: '2026-01-31', /spec/dateTime: '2026-01-31T10:00:00.5+01:00', /spec/duration: 1h30m}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {date: '2026-01-31', dateTime:
    '2026-01-31T10:00:00.5+01:00', duration: '1h30m'}}
- what: Invalid byte
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/byte: 'no base'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.byte, message: 'Invalid value: "no base":
    spec.byte in body must be of type byte: "no base"', reason: FieldValueTypeInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.byte: Invalid value: "no base":
    spec.byte in body must be of type byte: "no base"', metadata: {}, reason: Invalid, status: Failure}
- what: Invalid email, hostname, ipv4, ipv6, cidr, mac, uri and uuid
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change:
    /spec/email: nobody
    /spec/hostname: '-a'
    /spec/ipv4: '::1'
    /spec/ipv6: 10.0.0.1
    /spec/cidr: 10.0.0.1
    /spec/mac: '00:11'
    /spec/uri: no uri
    /spec/uuid: '1234'
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.cidr, message: 'Invalid value: "10.0.0.1":
    spec.cidr in body must be of type cidr: "10.0.0.1"', reason: FieldValueTypeInvalid}, {field: spec.email, message:
    'Invalid value: "nobody": spec.email in body must be of type email: "nobody"', reason: FieldValueTypeInvalid},
    {field: spec.hostname, message: 'Invalid value: "-a": spec.hostname in body must be of type hostname: "-a"',
    reason: FieldValueTypeInvalid}, {field: spec.ipv4, message: 'Invalid value: "::1": spec.ipv4 in body must be of
    type ipv4: "::1"', reason: FieldValueTypeInvalid}, {field: spec.ipv6, message: 'Invalid value: "10.0.0.1":
    spec.ipv6 in body must be of type ipv6: "10.0.0.1"', reason: FieldValueTypeInvalid}, {field: spec.mac, message:
    'Invalid value: "00:11": spec.mac in body must be of type mac: "00:11"', reason: FieldValueTypeInvalid}, {field:
    spec.uri, message: 'Invalid value: "no uri": spec.uri in body must be of type uri: "no uri"', reason:
    FieldValueTypeInvalid}, {field: spec.uuid, message: 'Invalid value: "1234": spec.uuid in body must be of type
    uuid: "1234"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: [spec.cidr: Invalid value: "10.0.0.1": spec.cidr in body must be of type cidr:
    "10.0.0.1", spec.email: Invalid value: "nobody": spec.email in body must be of type email: "nobody",
    spec.hostname: Invalid value: "-a": spec.hostname in body must be of type hostname: "-a", spec.ipv4: Invalid
    value: "::1": spec.ipv4 in body must be of type ipv4: "::1", spec.ipv6: Invalid value: "10.0.0.1": spec.ipv6 in
    body must be of type ipv6: "10.0.0.1", spec.mac: Invalid value: "00:11": spec.mac in body must be of type mac:
    "00:11", spec.uri: Invalid value: "no uri": spec.uri in body must be of type uri: "no uri", spec.uuid: Invalid
    value: "1234": spec.uuid in body must be of type uuid: "1234"]', metadata: {}, reason: Invalid, status: Failure}
- what: Valid email, hostname, ipv4, ipv6, cidr, mac, uri and uuid
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change:
    /spec/email: a@example.com
    /spec/hostname: a.example.com
    /spec/ipv4: 10.0.0.1
    /spec/ipv6: '::1'
    /spec/cidr: 10.0.0.1/8
    /spec/mac: '00:11:22:33:44:55'
    /spec/uri: 'https://example.com/a?b'
    /spec/uuid: 123e4567-e89b-12d3-a456-426614174000
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {cidr: '10.0.0.1/8', email: 'a@example.com', hostname:
    a.example.com, ipv4: '10.0.0.1', ipv6: '::1', mac: '00:11:22:33:44:55', uri: 'https://example.com/a?b', uuid:
    '123e4567-e89b-12d3-a456-426614174000'}}
- what: Invalid isbn, creditcard, ssn, hexcolor, rgbcolor and bsonobjectid
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/isbn: '1', /spec/creditcard: '1', /spec/ssn: '1', /spec/hexcolor: red, /spec/rgbcolor: red, /spec/bsonobjectid: '1'}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.bsonobjectid, message: 'Invalid value: "1":
    spec.bsonobjectid in body must be of type bsonobjectid: "1"', reason: FieldValueTypeInvalid}, {field:
    spec.creditcard, message: 'Invalid value: "1": spec.creditcard in body must be of type creditcard: "1"', reason:
    FieldValueTypeInvalid}, {field: spec.hexcolor, message: 'Invalid value: "red": spec.hexcolor in body must be of
    type hexcolor: "red"', reason: FieldValueTypeInvalid}, {field: spec.isbn, message: 'Invalid value: "1": spec.isbn
    in body must be of type isbn: "1"', reason: FieldValueTypeInvalid}, {field: spec.rgbcolor, message: 'Invalid
    value: "red": spec.rgbcolor in body must be of type rgbcolor: "red"', reason: FieldValueTypeInvalid}, {field:
    spec.ssn, message: 'Invalid value: "1": spec.ssn in body must be of type ssn: "1"', reason:
    FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [spec.bsonobjectid: Invalid value: "1": spec.bsonobjectid in body must be of type bsonobjectid: "1",
    spec.creditcard: Invalid value: "1": spec.creditcard in body must be of type creditcard: "1", spec.hexcolor:
    Invalid value: "red": spec.hexcolor in body must be of type hexcolor: "red", spec.isbn: Invalid value: "1":
    spec.isbn in body must be of type isbn: "1", spec.rgbcolor: Invalid value: "red": spec.rgbcolor in body must be of
    type rgbcolor: "red", spec.ssn: Invalid value: "1": spec.ssn in body must be of type ssn: "1"]', metadata: {},
    reason: Invalid, status: Failure}
- what: Invalid k8s-short-name and k8s-long-name
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/shortName: a.b, /spec/longName: A}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.longName, message: 'Invalid value: "A":
    spec.longName in body must be of type k8s-long-name: "A"', reason: FieldValueTypeInvalid}, {field: spec.shortName,
    message: 'Invalid value: "a.b": spec.shortName in body must be of type k8s-short-name: "a.b"', reason:
    FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [spec.longName: Invalid value: "A": spec.longName in body must be of type k8s-long-name: "A",
    spec.shortName: Invalid value: "a.b": spec.shortName in body must be of type k8s-short-name: "a.b"]', metadata:
    {}, reason: Invalid, status: Failure}
- what: Unknown formats and password are not validated
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/unknown: '43', /spec/password: ''}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {password: '', unknown: '43'}}

# ---- null

- what: null is kept in nullable and unknown fields, and dropped elsewhere
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {nullable: null, string: null, free: {a: null}}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {free: {a: null}, nullable: null}}
- what: null as an item of a list
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {list: [null]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.list[0]', message: 'Invalid value: "null":
    spec.list[0] in body must be of type string: "null"', reason: FieldValueTypeInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.list[0]: Invalid value: "null":
    spec.list[0] in body must be of type string: "null"', metadata: {}, reason: Invalid, status: Failure}
- what: null as a value of a map is dropped
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {strings: {a: null}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.strings, message: 'Invalid value: 0:
    spec.strings in body should have at least 1 properties', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.strings: Invalid value: 0:
    spec.strings in body should have at least 1 properties', metadata: {}, reason: Invalid, status: Failure}

# ---- lists and maps

- what: minItems
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/list: []}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.list, message: 'Invalid value: 0: spec.list in
    body should have at least 1 items', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: spec.list: Invalid value: 0: spec.list in body should have at
    least 1 items', metadata: {}, reason: Invalid, status: Failure}
- what: maxItems, and maxLength of an item
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/list: [a, b, c, long]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.list[3]', message: 'Too long: may not be more
    than 3 bytes', reason: FieldValueTooLong}, {field: spec.list, message: 'Too many: 4: must have at most 3 items',
    reason: FieldValueTooMany}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: [spec.list: Too many: 4: must have at most 3 items, spec.list[3]: Too long: may not be more than 3
    bytes]', metadata: {}, reason: Invalid, status: Failure}
- what: Duplicates in a set
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/set: [a, b, a, b, a]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.set[2]', message: 'Duplicate value: "a"',
    reason: FieldValueDuplicate}, {field: 'spec.set[3]', message: 'Duplicate value: "b"', reason:
    FieldValueDuplicate}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [spec.set[2]: Duplicate value: "a", spec.set[3]: Duplicate value: "b"]', metadata: {}, reason: Invalid,
    status: Failure}
- what: Duplicate object in a set
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/objectSet: [{a: x}, {a: 'y'}, {a: x}]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.objectSet[2]', message: 'Duplicate value:
    {"a":"x"}', reason: FieldValueDuplicate}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec.objectSet[2]: Duplicate value: {"a":"x"}', metadata: {}, reason: Invalid,
    status: Failure}
- what: Duplicate keys in a list map, with a defaulted key
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/map: [{name: a}, {name: a, port: 81}, {name: a, port: 80, value: x}]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.map[2]', message: 'Duplicate value:
    {"name":"a","port":80}', reason: FieldValueDuplicate}], group: '{group}', kind: Widget, name: a}, kind: Status,
    message: 'Widget.{group} "a" is invalid: spec.map[2]: Duplicate value: {"name":"a","port":80}', metadata: {},
    reason: Invalid, status: Failure}
- what: Missing key in a list map
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/map: [{port: 80}]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.map[0].name', message: Required value,
    reason: FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec.map[0].name: Required value', metadata: {}, reason: Invalid, status: Failure}
- what: maxProperties, and maxLength of a value
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/strings: {a: b, b: c, c: long}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.strings, message: 'Too many: 3: must have at
    most 2 items', reason: FieldValueTooMany}, {field: spec.strings.c, message: 'Too long: may not be more than 3
    bytes', reason: FieldValueTooLong}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: [spec.strings.c: Too long: may not be more than 3 bytes, spec.strings: Too many:
    3: must have at most 2 items]', metadata: {}, reason: Invalid, status: Failure}
- what: minProperties
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/strings: {}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.strings, message: 'Invalid value: 0:
    spec.strings in body should have at least 1 properties', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.strings: Invalid value: 0:
    spec.strings in body should have at least 1 properties', metadata: {}, reason: Invalid, status: Failure}
- what: required
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/required: {}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.required.a, message: Required value, reason:
    FieldValueRequired}, {field: spec.required.b, message: Required value, reason: FieldValueRequired}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: [spec.required.a:
    Required value, spec.required.b: Required value]', metadata: {}, reason: Invalid, status: Failure}

# ---- alternatives

- what: Fraction for int-or-string
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/intOrString: 1.5}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.intOrString, message: 'Invalid value:
    "number": spec.intOrString in body must be of type integer,string: "number"', reason: FieldValueTypeInvalid}],
    group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.intOrString:
    Invalid value: "number": spec.intOrString in body must be of type integer,string: "number"', metadata: {}, reason:
    Invalid, status: Failure}
- what: Valid integer and string for int-or-string
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/intOrString: 80, /spec/boundedIntOrString: 25%}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {boundedIntOrString: '25%', intOrString: 80}}
- what: Boolean for int-or-string, and a string that does not match the pattern
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/intOrString: true, /spec/boundedIntOrString: some}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.boundedIntOrString, message: 'Invalid value:
    "some": spec.boundedIntOrString in body should match ''^[0-9]+%$''', reason: FieldValueInvalid}, {field:
    spec.intOrString, message: 'Invalid value: "boolean": spec.intOrString in body must be of type integer,string:
    "boolean"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: [spec.boundedIntOrString: Invalid value: "some": spec.boundedIntOrString in body
    should match ''^[0-9]+%$'', spec.intOrString: Invalid value: "boolean": spec.intOrString in body must be of type
    integer,string: "boolean"]', metadata: {}, reason: Invalid, status: Failure}
- what: oneOf with two matches
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/oneOf: {a: x, b: x}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": "spec.oneOf"
    must validate one and only one schema (oneOf). Found 2 valid alternatives', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: <nil>: Invalid value:
    "": "spec.oneOf" must validate one and only one schema (oneOf). Found 2 valid alternatives', metadata: {}, reason:
    Invalid, status: Failure}
- what: oneOf without a match
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/oneOf: {}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": "spec.oneOf"
    must validate one and only one schema (oneOf). Found none valid', reason: FieldValueInvalid}, {field:
    spec.oneOf.a, message: Required value, reason: FieldValueRequired}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: [<nil>: Invalid value: "": "spec.oneOf" must validate one
    and only one schema (oneOf). Found none valid, spec.oneOf.a: Required value]', metadata: {}, reason: Invalid,
    status: Failure}
- what: anyOf without a match
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/anyOf: {}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": "spec.anyOf"
    must validate at least one schema (anyOf)', reason: FieldValueInvalid}, {field: spec.anyOf.a, message: Required
    value, reason: FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: [<nil>: Invalid value: "": "spec.anyOf" must validate at least one schema (anyOf),
    spec.anyOf.a: Required value]', metadata: {}, reason: Invalid, status: Failure}
- what: allOf with one mismatch
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/allOf: {a: 3}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": "spec.allOf"
    must validate all the schemas (allOf)', reason: FieldValueInvalid}, {field: spec.allOf.a, message: 'Invalid value:
    3: spec.allOf.a in body should be less than or equal to 1', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: [<nil>: Invalid value: "": "spec.allOf"
    must validate all the schemas (allOf), spec.allOf.a: Invalid value: 3: spec.allOf.a in body should be less than or
    equal to 1]', metadata: {}, reason: Invalid, status: Failure}
- what: not
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/not: {a: x}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: "": "spec.not"
    must not validate the schema (not)', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: <nil>: Invalid value: "": "spec.not" must not validate the schema
    (not)', metadata: {}, reason: Invalid, status: Failure}

# ---- embedded resources and free fields

- what: Embedded resource without apiVersion and kind
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {metadata: {name: a}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.embedded.apiVersion, message: Required value,
    reason: FieldValueRequired}, {field: spec.embedded.kind, message: Required value, reason: FieldValueRequired}],
    group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid:
    [spec.embedded.apiVersion: Required value, spec.embedded.kind: Required value]', metadata: {}, reason: Invalid,
    status: Failure}
- what: Embedded resource with an invalid label
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {apiVersion: v1, kind: Pod, metadata: {name: A_B, labels: {a: '-'}}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.embedded.metadata.labels, message: 'Invalid
    value: "-": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'',
    and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex
    used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid:
    spec.embedded.metadata.labels: Invalid value: "-": a valid label must be an empty string or consist of
    alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g.
    ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is
    ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')', metadata: {}, reason: Invalid, status: Failure}
- what: Embedded resource with an unknown field in metadata
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {apiVersion: v1, kind: Pod, metadata: {name: a, other: x}, spec: {other: x}}}
  status: 201
  warnings: ['299 - "unknown field \"spec.embedded.metadata.other\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {embedded: {apiVersion: v1, kind: Pod, metadata:
    {name: a}, spec: {other: x}}}}
- what: Embedded resource with a metadata field of the wrong type
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {apiVersion: v1, kind: Pod, metadata: {name: 1}}}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    spec.embedded.metadata: Invalid value: {"name":1}: json: cannot unmarshal number into Go struct field
    ObjectMeta.name of type string', metadata: {}, reason: BadRequest, status: Failure}
- what: Embedded resource with invalid apiVersion and kind
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {apiVersion: a/b/c, kind: 'A Pod'}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.embedded.apiVersion, message: 'Invalid value:
    "a/b/c": unexpected GroupVersion string: a/b/c', reason: FieldValueInvalid}, {field: spec.embedded.kind, message:
    'Invalid value: "A Pod": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower
    case alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric character
    (e.g. ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')', reason:
    FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [spec.embedded.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c,
    spec.embedded.kind: Invalid value: "A Pod": may have mixed case, but should otherwise match: a DNS-1035 label must
    consist of lower case alphanumeric characters or ''-'', start with an alphabetic character, and end with an
    alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is
    ''[a-z]([-a-z0-9]*[a-z0-9])?'')]', metadata: {}, reason: Invalid, status: Failure}
- what: Unknown fields are preserved
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/anything: [1, a, {b: [true]}], /spec/free: {b: [{c: d}]}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {anything: [1, a, {b: [true]}], free: {b: [{c: d}]}}}
- what: Array for an object with preserved unknown fields
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/free: [a]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.free, message: 'Invalid value: "array":
    spec.free in body must be of type object: "array"', reason: FieldValueTypeInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.free: Invalid value: "array":
    spec.free in body must be of type object: "array"', metadata: {}, reason: Invalid, status: Failure}
