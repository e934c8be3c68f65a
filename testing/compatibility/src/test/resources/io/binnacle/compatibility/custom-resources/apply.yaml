# Server-side apply.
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
                color: {type: string}
                list: {type: array, items: {type: string}}
                set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
                parts:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}, color: {type: string}}}
                atomic: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                granular: {type: object, additionalProperties: {type: string}}
                free: {type: object, x-kubernetes-preserve-unknown-fields: true}
            status: {type: object, properties: {phase: {type: string}}}
      subresources: {status: {}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'gadgets.{group}'}
  spec:
    group: '{group}'
    scope: Namespaced
    names: {plural: gadgets, singular: gadget, kind: Gadget, listKind: GadgetList}
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
rows:
- what: Apply a new object
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {size: 1, list: [a], set: [a], parts: [{name: a, size: 1}], atomic: {a: b}, granular: {a: b}, free: {a: {b: c}}}}
  status: 201
  values: {/metadata/generation: 1, /metadata/managedFields: [{apiVersion: '{group}/v1', fieldsType: FieldsV1,
    fieldsV1: {'f:spec': {'f:atomic': {}, 'f:free': {'f:a': {'.': {}, 'f:b': {}}}, 'f:granular': {'f:a': {}},
    'f:list': {}, 'f:parts': {'k:{"name":"a"}': {'.': {}, 'f:name': {}, 'f:size': {}}}, 'f:set': {'v:"a"': {}},
    'f:size': {}}}, manager: me, operation: Apply, time: $any}], /spec: {atomic: {a: b}, free: {a: {b: c}}, granular:
    {a: b}, list: [a], parts: [{name: a, size: 1}], set: [a], size: 1}}
- what: Conflict with another applier
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=you
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/size: 2}
  status: 409
  response: {apiVersion: v1, code: 409, details: {causes: [{field: '.spec.size', message: 'conflict with "me"',
    reason: FieldManagerConflict}]}, kind: Status, message: 'Apply failed with 1 conflict: conflict with "me":
    .spec.size', metadata: {}, reason: Conflict, status: Failure}
- what: Conflicts with an updater
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec/color: red}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=you
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {size: 2, color: blue}}
  status: 409
  response: {apiVersion: v1, code: 409, details: {causes: [{field: '.spec.color', message: 'conflict with "client"
    using {group}/v1', reason: FieldManagerConflict}, {field: '.spec.size', message: 'conflict with "client" using
    {group}/v1', reason: FieldManagerConflict}]}, kind: Status, message: "Apply failed with 2 conflicts: conflicts
    with \"client\" using {group}/v1:\n- .spec.color\n- .spec.size", metadata: {}, reason: Conflict, status: Failure}
- what: Force a conflict
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {/spec/color: red}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=you&force=true
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/size: 2}
  status: 200
  values: {/metadata/managedFields/me: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec':
    {'f:color': {}}}, manager: me, operation: Apply, time: $any}, /metadata/managedFields/you: {apiVersion:
    '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:size': {}}}, manager: you, operation: Apply, time:
    $any}, /spec: {color: red, size: 2}}
- what: Fields that are no longer applied are removed
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {/spec: {size: 1, color: red, set: [a, b], parts: [{name: a}, {name: b}]}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {size: 1, set: [b], parts: [{name: b}]}}
  status: 200
  values: {/metadata/managedFields: [{apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:parts':
    {'k:{"name":"b"}': {'.': {}, 'f:name': {}}}, 'f:set': {'v:"b"': {}}, 'f:size': {}}}, manager: me, operation:
    Apply, time: $any}], /spec: {parts: [{name: b}], set: [b], size: 1}}
- what: Two appliers merge sets, list maps and granular maps, and replace atomic lists and maps
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {/spec: {list: [a], set: [a], parts: [{name: a, size: 1}], atomic: {a: b}, granular: {a: b}, free: {a: b}}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=you&force=true
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {list: [c], set: [c], parts: [{name: a, color: red}, {name: c}], atomic: {c: d}, granular: {c: d}, free: {c: d}}}
  status: 200
  values: {/metadata/managedFields/me: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec':
    {'f:free': {'f:a': {}}, 'f:granular': {'f:a': {}}, 'f:parts': {'k:{"name":"a"}': {'.': {}, 'f:name': {}, 'f:size':
    {}}}, 'f:set': {'v:"a"': {}}}}, manager: me, operation: Apply, time: $any}, /metadata/managedFields/you:
    {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:atomic': {}, 'f:free': {'f:c': {}},
    'f:granular': {'f:c': {}}, 'f:list': {}, 'f:parts': {'k:{"name":"a"}': {'.': {}, 'f:color': {}, 'f:name': {}},
    'k:{"name":"c"}': {'.': {}, 'f:name': {}}}, 'f:set': {'v:"c"': {}}}}, manager: you, operation: Apply, time: $any},
    /spec: {atomic: {c: d}, free: {a: b, c: d}, granular: {a: b, c: d}, list: [c], parts: [{color: red, name: a, size:
    1}, {name: c}], set: [a, c]}}
- what: List map item without its key
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {parts: [{size: 1}]}}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.parts: element 0: associative list with keys has an element that omits all key fields ["name"]
    (and doesn''t have default values for any key fields)', metadata: {}, status: Failure}
- what: Duplicate key in a list map
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {parts: [{name: a}, {name: a}]}}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.parts: duplicate entries for key [name="a"]', metadata: {}, status: Failure}
- what: Duplicate item in a set
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {set: [a, a]}}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.set: duplicate entries for key [="a"]', metadata: {}, status: Failure}
- what: Unknown field
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/weight: 1}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.weight: field not declared in schema', metadata: {}, status: Failure}
- what: Unknown field with fieldValidation=Strict
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me&fieldValidation=Strict
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/weight: 1}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.weight: field not declared in schema', metadata: {}, status: Failure}
- what: String for an integer
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec/size: large}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec.size: expected numeric (int or float), got string', metadata: {}, status: Failure}
- what: String for an object
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: large}
  status: 500
  response: {apiVersion: v1, code: 500, kind: Status, message: 'failed to create typed patch object (/a; {group}/v1,
    Kind=Widget): .spec: expected map, got &{large}', metadata: {}, status: Failure}
- what: Apply without fieldManager
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/apply-patch+yaml}
  change: {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: fieldManager, message: 'Required value: is required
    for apply patch', reason: FieldValueRequired}], group: meta.k8s.io, kind: PatchOptions}, kind: Status, message:
    'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch', metadata: {},
    reason: Invalid, status: Failure}
- what: Apply with managedFields
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/metadata/managedFields: [{manager: me, operation: Apply}]}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: metadata.managedFields must be nil, metadata: {},
    reason: BadRequest, status: Failure}
- what: Apply without kind
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/kind: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'invalid object type: {group}/v1, Kind=', metadata: {},
    reason: BadRequest, status: Failure}
- what: Apply with another name
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/metadata/name: b}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the name of the object (b) does not match the name on
    the URL (a)', metadata: {}, reason: BadRequest, status: Failure}
- what: Apply without a name
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/metadata: null}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the name of the object (a based on URL) was
    undeterminable: name must be provided', metadata: {}, reason: BadRequest, status: Failure}
- what: Apply with another version
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/apiVersion: '{group}/v2'}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'invalid object type: {group}/v2, Kind=Widget',
    metadata: {}, reason: BadRequest, status: Failure}
- what: Apply on the status subresource
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status?fieldManager=you
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {size: 7}, /status: {phase: Up}}
  status: 200
  values: {/metadata/managedFields/me: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec':
    {'f:size': {}}}, manager: me, operation: Apply, time: $any}, /metadata/managedFields/you: {apiVersion:
    '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: you, operation: Apply,
    subresource: status, time: $any}, /spec: {size: 1}, /status: {phase: Up}}
- what: status is dropped and not owned without the subresource
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/status: {phase: Up}}
  status: 201
  values: {/metadata/managedFields: [{apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:size':
    {}}}, manager: me, operation: Apply, time: $any}], /status: $none}
- what: Two appliers of a kind without a schema
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/gadgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}, spec: {a: {b: c}, list: [a]}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/gadgets/a?fieldManager=you&force=true
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}, spec: {a: {d: e}, list: [b]}}
  status: 200
  values: {/metadata/managedFields/me: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'.': {},
    'f:a': {'.': {}, 'f:b': {}}}}, manager: me, operation: Apply, time: $any}, /metadata/managedFields/you:
    {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'.': {}, 'f:a': {'.': {}, 'f:d': {}},
    'f:list': {}}}, manager: you, operation: Apply, time: $any}, /spec: {a: {b: c, d: e}, list: [b]}}
- what: Apply the same object again
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/metadata/resourceVersion: '{rv}'}
  status: 200
  values: {/metadata/generation: 1, /metadata/managedFields/#: 1}
- what: Conflict in a dry run
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=you&dryRun=All
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {size: 2}}
  status: 409
  response: {apiVersion: v1, code: 409, details: {causes: [{field: '.spec.size', message: 'conflict with "client"
    using {group}/v1', reason: FieldManagerConflict}]}, kind: Status, message: 'Apply failed with 1 conflict: conflict
    with "client" using {group}/v1: .spec.size', metadata: {}, reason: Conflict, status: Failure}
