# Request bodies: unknown fields, kinds, metadata and media types.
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
          properties:
            spec:
              type: object
              properties:
                size: {type: integer}
                parts: {type: array, items: {type: object, properties: {size: {type: integer}}}}
                free:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties: {known: {type: object, properties: {size: {type: integer}}}}
                embedded: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
rows:

# ---- unknown fields

- what: Unknown fields with warnings, which is the default
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/color: red, /spec/weight: 1, /spec/parts: [{size: 1, weight: 1}, {weight: 2}], /metadata/color: red}
  status: 201
  warnings: ['299 - "unknown field \"color\""', '299 - "unknown field \"metadata.color\""', '299 - "unknown field
    \"spec.parts[0].weight\""', '299 - "unknown field \"spec.parts[1].weight\""', '299 - "unknown field
    \"spec.weight\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {parts: [{size: 1}, {}], size: 1}}
- what: Unknown fields with fieldValidation=Ignore
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldValidation=Ignore
  change: {/color: red, /spec/weight: 1, /metadata/color: red}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: Unknown fields with fieldValidation=Strict
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldValidation=Strict
  change: {/color: red, /spec/weight: 1, /spec/parts: [{size: 1, weight: 1}, {weight: 2}], /metadata/color: red}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    strict decoding error: unknown field "metadata.color", unknown field "color", unknown field
    "spec.parts[0].weight", unknown field "spec.parts[1].weight", unknown field "spec.weight"', metadata: {}, reason:
    BadRequest, status: Failure}
- what: Unknown value of fieldValidation
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldValidation=Lax
  change: {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: fieldValidation, message: 'Unsupported value:
    "Lax": supported values: "", "Ignore", "Strict", "Warn"', reason: FieldValueNotSupported}], group: meta.k8s.io,
    kind: CreateOptions}, kind: Status, message: 'CreateOptions.meta.k8s.io "" is invalid: fieldValidation:
    Unsupported value: "Lax": supported values: "", "Ignore", "Strict", "Warn"', metadata: {}, reason: Invalid,
    status: Failure}
- what: Duplicate field with a warning
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"size": 1, "size": 2}}'
  status: 201
  warnings: ['299 - "duplicate field \"spec.size\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 2}}
- what: Duplicate and unknown fields with fieldValidation=Strict
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldValidation=Strict
  body: '{"apiVersion": "{group}/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {"size": 1, "size": 2, "weight": 1}}'
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    strict decoding error: duplicate field "spec.size", unknown field "spec.weight"', metadata: {}, reason:
    BadRequest, status: Failure}
- what: Unknown field in a known field of an object with preserved unknown fields
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/free: {other: {size: x}, known: {size: 1, weight: 1}}}
  status: 201
  warnings: ['299 - "unknown field \"spec.free.known.weight\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {free: {known: {size: 1}, other: {size: x}}, size: 1}}
- what: Unknown fields of an embedded resource
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/embedded: {apiVersion: v1, kind: Pod, metadata: {name: a, color: red}, spec: {weight: 1}, status: {}}}
  status: 201
  warnings: ['299 - "unknown field \"spec.embedded.metadata.color\""', '299 - "unknown field
    \"spec.embedded.spec.weight\""', '299 - "unknown field \"spec.embedded.status\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {embedded: {apiVersion: v1, kind: Pod, metadata:
    {name: a}, spec: {}}, size: 1}}
- what: Field names are case-sensitive
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/Size: 2}
  status: 201
  warnings: ['299 - "unknown field \"spec.Size\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: Unknown field in PUT with fieldValidation=Strict
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldValidation=Strict
  change: {/metadata/resourceVersion: '{rv}', /spec/weight: 1}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    strict decoding error: unknown field "spec.weight"', metadata: {}, reason: BadRequest, status: Failure}
- what: Unknown field in a merge patch with fieldValidation=Strict
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldValidation=Strict
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {weight: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: patch, message: 'Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"kind\":\"Widget\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1,\"weight\":1}}":
    strict decoding error: unknown field "spec.weight"', reason: FieldValueInvalid}]}, kind: Status, message: ' "" is
    invalid: patch: Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"kind\":\"Widget\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1,\"weight\":1}}":
    strict decoding error: unknown field "spec.weight"', metadata: {}, reason: Invalid, status: Failure}
- what: Unknown field in a merge patch with a warning
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {weight: 1, size: 2}}
  status: 200
  warnings: ['299 - "unknown field \"spec.weight\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 2}}
- what: Unknown field in a JSON patch with fieldValidation=Strict
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldValidation=Strict
  with: {Content-Type: application/json-patch+json}
  body: [{op: add, path: /spec/weight, value: 1}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: patch, message: 'Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"kind\":\"Widget\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1,\"weight\":1}}":
    strict decoding error: unknown field "spec.weight"', reason: FieldValueInvalid}]}, kind: Status, message: ' "" is
    invalid: patch: Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"kind\":\"Widget\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1,\"weight\":1}}":
    strict decoding error: unknown field "spec.weight"', metadata: {}, reason: Invalid, status: Failure}

# ---- kind and version

- what: Wrong kind
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/kind: Gadget}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: kind, message: 'Invalid value: "Gadget": must be
    Widget', reason: FieldValueInvalid}], group: '{group}', kind: Gadget, name: a}, kind: Status, message:
    'Gadget.{group} "a" is invalid: kind: Invalid value: "Gadget": must be Widget', metadata: {}, reason: Invalid,
    status: Failure}
- what: Wrong version
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/apiVersion: '{group}/v2', /spec: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the API version in the data ({group}/v2) does not
    match the expected API version ({group}/v1)', metadata: {}, reason: BadRequest, status: Failure}
- what: Wrong group
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/apiVersion: v1}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the API version in the data (v1) does not match the
    expected API version ({group}/v1)', metadata: {}, reason: BadRequest, status: Failure}
- what: Missing kind
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/kind: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): Object ''Kind'' is missing in ''{"apiVersion":"{group}/v1","metadata":{"name":"a"},"spec":{"size":1}}''
    ({"apiVersion":"$any ...)', metadata: {}, reason: BadRequest, status: Failure}
- what: Missing apiVersion
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/apiVersion: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the API version in the data () does not match the
    expected API version ({group}/v1)', metadata: {}, reason: BadRequest, status: Failure}
- what: Missing kind and apiVersion
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/apiVersion: null, /kind: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): Object ''Kind'' is missing in ''{"metadata":{"name":"a"},"spec":{"size":1}}''
    ({"metadata":{"name":"a"},"spec ...)', metadata: {}, reason: BadRequest, status: Failure}
- what: apiVersion is a number
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/apiVersion: 1}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): couldn''t get version/kind; json parse error: json: cannot unmarshal number into Go struct field
    .apiVersion of type string ({"apiVersion":1,"kind":"Widget ...)', metadata: {}, reason: BadRequest, status:
    Failure}
- what: Patch apiVersion and kind
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {apiVersion: v1, kind: Pod}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: apiVersion, message: 'Invalid value: "v1": must be
    {group}/v1', reason: FieldValueInvalid}, {field: kind, message: 'Invalid value: "Pod": must be Widget', reason:
    FieldValueInvalid}], kind: Pod, name: a}, kind: Status, message: 'Pod "a" is invalid: [apiVersion: Invalid value:
    "v1": must be {group}/v1, kind: Invalid value: "Pod": must be Widget]', metadata: {}, reason: Invalid, status:
    Failure}
- what: Remove kind by a patch
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {kind: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: patch, message: 'Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1}}":
    Object ''Kind'' is missing in
    ''{"apiVersion":"{group}/v1","metadata":{"creationTimestamp":"$any","generation":1,"managedFields":[{"apiVersion":"{group}/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:size":{}}},"manager":"client","operation":"Update","time":"$any"}],"name":"a","namespace":"{ns}","resourceVersion":"$any","uid":"{uid}"},"spec":{"size":1}}''',
    reason: FieldValueInvalid}]}, kind: Status, message: ' "" is invalid: patch: Invalid value:
    "{\"apiVersion\":\"{group}/v1\",\"metadata\":{\"creationTimestamp\":\"$any\",\"generation\":1,\"managedFields\":[{\"apiVersion\":\"{group}/v1\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:size\":{}}},\"manager\":\"client\",\"operation\":\"Update\",\"time\":\"$any\"}],\"name\":\"a\",\"namespace\":\"{ns}\",\"resourceVersion\":\"$any\",\"uid\":\"{uid}\"},\"spec\":{\"size\":1}}":
    Object ''Kind'' is missing in
    ''{"apiVersion":"{group}/v1","metadata":{"creationTimestamp":"$any","generation":1,"managedFields":[{"apiVersion":"{group}/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:size":{}}},"manager":"client","operation":"Update","time":"$any"}],"name":"a","namespace":"{ns}","resourceVersion":"$any","uid":"{uid}"},"spec":{"size":1}}''',
    metadata: {}, reason: Invalid, status: Failure}
- what: Patch kind
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {kind: Gadget}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: kind, message: 'Invalid value: "Gadget": must be
    Widget', reason: FieldValueInvalid}], group: '{group}', kind: Gadget, name: a}, kind: Status, message:
    'Gadget.{group} "a" is invalid: kind: Invalid value: "Gadget": must be Widget', metadata: {}, reason: Invalid,
    status: Failure}

# ---- metadata

- what: Invalid name
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/name: A}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Invalid value: "A": a
    lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start
    and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is
    ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: A}, kind: Status, message: 'Widget.{group} "A" is invalid: metadata.name: Invalid
    value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and
    must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is
    ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', metadata: {}, reason: Invalid, status:
    Failure}
- what: Missing name
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/name: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Required value: name or
    generateName is required', reason: FieldValueRequired}], group: '{group}', kind: Widget}, kind: Status, message:
    'Widget.{group} "" is invalid: metadata.name: Required value: name or generateName is required', metadata: {},
    reason: Invalid, status: Failure}
- what: Missing metadata
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata: null}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.name, message: 'Required value: name or
    generateName is required', reason: FieldValueRequired}], group: '{group}', kind: Widget}, kind: Status, message:
    'Widget.{group} "" is invalid: metadata.name: Required value: name or generateName is required', metadata: {},
    reason: Invalid, status: Failure}
- what: name is a number
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/name: 1}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    json: cannot unmarshal number into Go struct field ObjectMeta.name of type string', metadata: {}, reason:
    BadRequest, status: Failure}
- what: Label value is a number
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/labels: {a: 1}}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    json: cannot unmarshal number into Go struct field ObjectMeta.labels of type string', metadata: {}, reason:
    BadRequest, status: Failure}
- what: metadata is an array
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata: [a]}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    json: cannot unmarshal array into Go value of type v1.ObjectMeta', metadata: {}, reason: BadRequest, status:
    Failure}
- what: Invalid labels, annotations and finalizers
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/labels: {'-a': 'b c'}, /metadata/annotations: {'a b': c}, /metadata/finalizers: [a b]}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.annotations, message: 'Invalid value: "a
    b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
    alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is
    ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')', reason: FieldValueInvalid}, {field: metadata.finalizers, message:
    'Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start
    and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for
    validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')', reason: FieldValueInvalid}, {field: metadata.labels,
    message: 'Invalid value: "-a": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must
    start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for
    validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')', reason: FieldValueInvalid}, {field: metadata.labels,
    message: 'Invalid value: "b c": a valid label must be an empty string or consist of alphanumeric characters,
    ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or
    ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: [metadata.annotations: Invalid value: "a b": name part must consist of alphanumeric characters, ''-'',
    ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or
    ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), metadata.finalizers:
    Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and
    end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation
    is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), metadata.labels: Invalid value: "-a": name part must consist of
    alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g.
    ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is
    ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''), metadata.labels: Invalid value: "b c": a valid label must be an
    empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
    alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is
    ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')]', metadata: {}, reason: Invalid, status: Failure}
- what: Finalizers without a path get warnings
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/finalizers: [wait, example.com, example.com/wait]}
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 201
  warnings: ['299 - "metadata.finalizers: \"example.com\": prefer a domain-qualified finalizer name including a path
    (/) to avoid accidental conflicts with other finalizer writers"', '299 - "metadata.finalizers: \"wait\": prefer a
    domain-qualified finalizer name to avoid accidental conflicts with other finalizer writers"']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, finalizers: [wait,
    example.com, example.com/wait], generation: 1, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any},
    spec: {size: 1}}
- what: Invalid ownerReferences
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change:
    /metadata/ownerReferences:
    - {apiVersion: v1, kind: Event, name: '', uid: ''}
    - {apiVersion: v1, kind: Pod, name: a, uid: a, controller: true}
    - {apiVersion: v1, kind: Pod, name: b, uid: b, controller: true}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.ownerReferences, message: 'Invalid value:
    [{"apiVersion":"v1","kind":"Event","name":"","uid":""},{"apiVersion":"v1","kind":"Pod","name":"a","uid":"a","controller":true},{"apiVersion":"v1","kind":"Pod","name":"b","uid":"b","controller":true}]:
    Only one reference can have Controller set to true. Found "true" in references for Pod/a and Pod/b', reason:
    FieldValueInvalid}, {field: metadata.ownerReferences, message: 'Invalid value:
    {"apiVersion":"v1","kind":"Event","name":"","uid":""}: /v1, Kind=Event is disallowed from being an owner', reason:
    FieldValueInvalid}, {field: metadata.ownerReferences.name, message: 'Invalid value: "": must not be empty',
    reason: FieldValueInvalid}, {field: metadata.ownerReferences.uid, message: 'Invalid value: "": must not be empty',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: [metadata.ownerReferences.name: Invalid value: "": must not be empty, metadata.ownerReferences.uid:
    Invalid value: "": must not be empty, metadata.ownerReferences: Invalid value:
    [{"apiVersion":"v1","kind":"Event","name":"","uid":""},{"apiVersion":"v1","kind":"Pod","name":"a","uid":"a","controller":true},{"apiVersion":"v1","kind":"Pod","name":"b","uid":"b","controller":true}]:
    Only one reference can have Controller set to true. Found "true" in references for Pod/a and Pod/b,
    metadata.ownerReferences: Invalid value: {"apiVersion":"v1","kind":"Event","name":"","uid":""}: /v1, Kind=Event is
    disallowed from being an owner]', metadata: {}, reason: Invalid, status: Failure}
- what: Namespace differs from the path
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/namespace: default}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: the namespace of the provided object does not match the
    namespace sent on the request, metadata: {}, reason: BadRequest, status: Failure}
- what: Create with a resourceVersion
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/resourceVersion: '1'}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: resourceVersion should not be set on objects to be
    created, metadata: {}, status: Failure}
- what: Server-managed metadata is overwritten
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change:
    /metadata/uid: mine
    /metadata/generation: 7
    /metadata/creationTimestamp: '2020-01-01T00:00:00Z'
    /metadata/deletionTimestamp: '2020-01-01T00:00:00Z'
    /metadata/deletionGracePeriodSeconds: 3
    /metadata/selfLink: /a
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: Invalid creationTimestamp
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/creationTimestamp: yesterday}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Widget in version "v1" cannot be handled as a Widget:
    parsing time "yesterday" as "2006-01-02T15:04:05Z07:00": cannot parse "yesterday" as "2006"', metadata: {},
    reason: BadRequest, status: Failure}
- what: Namespace does not exist
  send: POST /apis/{group}/v1/namespaces/nowhere/widgets
  change: {}
  status: 404
  response: {apiVersion: v1, code: 404, details: {kind: namespaces, name: nowhere}, kind: Status, message: 'namespaces
    "nowhere" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Create without a namespace in the path
  send: POST /apis/{group}/v1/widgets
  change: {}
  status: 404
  text: "404 page not found\n"

# ---- bodies

- what: Truncated JSON
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '{'
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): couldn''t get version/kind; json parse error: unexpected end of JSON input ({)', metadata: {}, reason:
    BadRequest, status: Failure}
- what: JSON array
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: '[]'
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): couldn''t get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct {
    APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" } (5b5d)', metadata: {},
    reason: BadRequest, status: Failure}
- what: Empty body
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the object provided is unrecognized (must be of type
    Widget): couldn''t get version/kind; json parse error: unexpected end of JSON input (<empty>)', metadata: {},
    reason: BadRequest, status: Failure}
- what: YAML
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Content-Type: application/yaml}
  body: "apiVersion: {group}/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: 0x10, weight: 1}\n"
  status: 201
  warnings: ['299 - "unknown field \"spec.weight\""']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 16}}
- what: Duplicate field in YAML with fieldValidation=Strict
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldValidation=Strict
  with: {Content-Type: application/yaml}
  body: "apiVersion: {group}/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: 1, size: 2}\n"
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: "Widget in version \"v1\" cannot be handled as a
    Widget: strict decoding error: yaml: unmarshal errors:\n  line 4: key \"size\" already set in map", metadata: {},
    reason: BadRequest, status: Failure}
- what: CBOR is not supported
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Content-Type: application/cbor}
  body: a
  status: 415
  response: {apiVersion: v1, code: 415, kind: Status, message: 'the body of the request was in an unknown format -
    accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf', metadata:
    {}, reason: UnsupportedMediaType, status: Failure}
- what: Unknown media type
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Content-Type: text/plain}
  body: a
  status: 415
  response: {apiVersion: v1, code: 415, kind: Status, message: 'the body of the request was in an unknown format -
    accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf', metadata:
    {}, reason: UnsupportedMediaType, status: Failure}
