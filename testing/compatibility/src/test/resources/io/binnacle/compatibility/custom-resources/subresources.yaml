# Status and scale subresources, and the generation.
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
            spec: {type: object, properties: {replicas: {type: integer}, color: {type: string}}}
            status:
              type: object
              required: [phase]
              properties: {phase: {type: string, enum: [Up, Down]}, replicas: {type: integer}, selector: {type: string}}
            other: {type: string}
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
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
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {replicas: 1, color: red}}
rows:

# ---- status

- what: status is dropped on create
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/status: {phase: Up}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 1}}
- what: An invalid status is dropped on create
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/status: {phase: Sideways}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 1}}
- what: status is kept on create without a status subresource
  send: POST /apis/{group}/v1/namespaces/{ns}/gadgets
  body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}, status: {phase: Up}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Gadget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, status: {phase: Up}}
- what: PUT does not change status
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
    with: {Content-Type: application/merge-patch+json}
    body: {status: {phase: Up}}
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {/metadata/resourceVersion: '{rv}', /spec/color: blue, /status: {phase: Down}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: blue, replicas: 1}, status: {phase: Up}}
- what: PUT on the status subresource changes only status
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  change:
    /metadata/resourceVersion: '{rv}'
    /metadata/labels: {a: b}
    /metadata/annotations: {a: b}
    /metadata/finalizers: [example.com/wait]
    /spec/color: blue
    /other: x
    /status: {phase: Up}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 1}, status: {phase: Up}}
- what: Invalid status
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {phase: Sideways, replicas: many}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '.status.replicas', message: 'Invalid value: 0:
    .status.replicas accessor error: many is of the type string, expected int64', reason: FieldValueInvalid}, {field:
    status.phase, message: 'Unsupported value: "Sideways": supported values: "Up", "Down"', reason:
    FieldValueNotSupported}, {field: status.replicas, message: 'Invalid value: "string": replicas in body must be of
    type integer: "string"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status,
    message: 'Widget.{group} "a" is invalid: [.status.replicas: Invalid value: 0: .status.replicas accessor error:
    many is of the type string, expected int64, status.phase: Unsupported value: "Sideways": supported values: "Up",
    "Down", status.replicas: Invalid value: "string": replicas in body must be of type integer: "string"]', metadata:
    {}, reason: Invalid, status: Failure}
- what: Missing required field of status
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {replicas: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: status.phase, message: Required value, reason:
    FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: status.phase: Required value', metadata: {}, reason: Invalid, status: Failure}
- what: GET on the status subresource
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
    with: {Content-Type: application/merge-patch+json}
    body: {status: {phase: Up}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 1}, status: {phase: Up}}
- what: DELETE on the status subresource
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  status: 405
  response: {apiVersion: v1, code: 405, details: {group: '{group}', kind: widgets}, kind: Status, message: 'delete is
    not supported on resources of kind "widgets.{group}"', metadata: {}, reason: MethodNotAllowed, status: Failure}
- what: Status subresource of a kind without one
  given:
  - send: POST /apis/{group}/v1/namespaces/{ns}/gadgets
    body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets/a/status
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: gadgets, name: a}, kind: Status, message:
    'gadgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Unknown subresource
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/log
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Field ownership of a status patch
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status?fieldManager=me
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}, spec: {color: blue}, status: {phase: Up}}
  status: 200
  values: {/metadata/labels: $none, /metadata/managedFields/client: {apiVersion: '{group}/v1', fieldsType: FieldsV1,
    fieldsV1: {'f:spec': {'.': {}, 'f:color': {}, 'f:replicas': {}}}, manager: client, operation: Update, time: $any},
    /metadata/managedFields/me: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:status': {'.': {},
    'f:phase': {}}}, manager: me, operation: Update, subresource: status, time: $any}, /spec: {color: red, replicas:
    1}}

# ---- generation

- what: A changed spec increases the generation
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {color: blue}}
  status: 200
  values: {/metadata/generation: 2, /spec: {color: blue, replicas: 1}}
- what: A changed field outside of spec increases the generation
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {other: x}
  status: 200
  values: {/metadata/generation: 2, /other: x}
- what: A changed label does not increase the generation
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  status: 200
  values: {/metadata/generation: 1, /metadata/labels: {a: b}}
- what: A changed status does not increase the generation
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {phase: Up}}
  status: 200
  values: {/metadata/generation: 1, /status: {phase: Up}}
- what: A changed status increases the generation without a status subresource
  given:
  - send: POST /apis/{group}/v1/namespaces/{ns}/gadgets
    body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/gadgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {status: {phase: Up}}
  status: 200
  values: {/metadata/generation: 2, /status: {phase: Up}}
- what: DELETE with a finalizer increases the generation
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/finalizers: [example.com/wait]}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, deletionGracePeriodSeconds:
    0, deletionTimestamp: $any, finalizers: [example.com/wait], generation: 2, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 1}}

# ---- scale

- what: GET on the scale subresource
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  status: 200
  response: {apiVersion: autoscaling/v1, kind: Scale, metadata: {creationTimestamp: $any, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {replicas: 1}, status: {replicas: 0}}
- what: Scale with status.replicas and selector
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
    with: {Content-Type: application/merge-patch+json}
    body: {status: {phase: Up, replicas: 2, selector: a=b}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  status: 200
  response: {apiVersion: autoscaling/v1, kind: Scale, metadata: {creationTimestamp: $any, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {replicas: 1}, status: {replicas: 2, selector: 'a=b'}}
- what: PATCH on the scale subresource changes the object
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {replicas: 5}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, replicas: 5}}
- what: PUT on the scale subresource
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  body: {apiVersion: autoscaling/v1, kind: Scale, metadata: {name: a, namespace: '{ns}'}, spec: {replicas: 4}}
  status: 200
  response: {apiVersion: autoscaling/v1, kind: Scale, metadata: {creationTimestamp: $any, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {replicas: 4}, status: {replicas: 0}}
- what: Scale with negative replicas
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: -1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '.spec.replicas', message: 'Invalid value: -1:
    should be a non-negative integer', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: .spec.replicas: Invalid value: -1: should be a non-negative
    integer', metadata: {}, reason: Invalid, status: Failure}
- what: Scale with replicas of the wrong type
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: many}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: patch, message: 'Invalid value:
    "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"a\",\"namespace\":\"{ns}\",\"uid\":\"{uid}\",\"resourceVersion\":\"$any\",\"creationTimestamp\":\"$any\",\"managedFields\":[{\"manager\":\"client\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"$any\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":{\"replicas\":\"many\"},\"status\":{\"replicas\":0}}":
    json: cannot unmarshal string into Go struct field ScaleSpec.spec.replicas of type int32', reason:
    FieldValueInvalid}]}, kind: Status, message: ' "" is invalid: patch: Invalid value:
    "{\"apiVersion\":\"autoscaling/v1\",\"kind\":\"Scale\",\"metadata\":{\"name\":\"a\",\"namespace\":\"{ns}\",\"uid\":\"{uid}\",\"resourceVersion\":\"$any\",\"creationTimestamp\":\"$any\",\"managedFields\":[{\"manager\":\"client\",\"operation\":\"Update\",\"apiVersion\":\"autoscaling/v1\",\"time\":\"$any\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}]},\"spec\":{\"replicas\":\"many\"},\"status\":{\"replicas\":0}}":
    json: cannot unmarshal string into Go struct field ScaleSpec.spec.replicas of type int32', metadata: {}, reason:
    Invalid, status: Failure}
- what: Scale of an object without replicas
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  status: 500
  response: {apiVersion: v1, code: 500, details: {causes: [{message: 'the spec replicas field ".spec.replicas" does
    not exist'}]}, kind: Status, message: 'Internal error occurred: the spec replicas field ".spec.replicas" does not
    exist', metadata: {}, reason: InternalError, status: Failure}
- what: PATCH on the scale subresource of an object without replicas
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 2}}
  status: 200
  response: {apiVersion: autoscaling/v1, kind: Scale, metadata: {creationTimestamp: $any, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {replicas: 2}, status: {replicas: 0}}
- what: Create an object with negative replicas
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec/replicas: -1}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '.spec.replicas', message: 'Invalid value: -1:
    should be a non-negative integer', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: .spec.replicas: Invalid value: -1: should be a non-negative
    integer', metadata: {}, reason: Invalid, status: Failure}
- what: PUT on the scale subresource with an old resourceVersion
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  body:
    apiVersion: autoscaling/v1
    kind: Scale
    metadata: {name: a, namespace: '{ns}', resourceVersion: '1'}
    spec: {replicas: 4}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'Operation cannot be fulfilled on widgets.{group} "a": the object has been modified; please apply your changes to
    the latest version and try again', metadata: {}, reason: Conflict, status: Failure}
- what: Field ownership of a scale patch
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale?fieldManager=me
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {replicas: 5}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  values: {/metadata/managedFields/client: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'.':
    {}, 'f:color': {}}}, manager: client, operation: Update, time: $any}, /metadata/managedFields/me: {apiVersion:
    '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: me, operation: Update,
    subresource: scale}}
- what: Apply on the scale subresource conflicts with the creator
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/scale?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: autoscaling/v1, kind: Scale, metadata: {name: a}, spec: {replicas: 7}}
  status: 409
  response: {apiVersion: v1, code: 409, details: {causes: [{field: '.spec.replicas', message: 'conflict with "client"
    using autoscaling/v1', reason: FieldManagerConflict}]}, kind: Status, message: 'Apply failed with 1 conflict:
    conflict with "client" using autoscaling/v1: .spec.replicas', metadata: {}, reason: Conflict, status: Failure}
- what: Scale as a Table
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a/scale
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/columnDefinitions/Age/type: date, /columnDefinitions/Available: {description: Number of actual replicas,
    format: '', name: Available, priority: 0, type: integer}, /columnDefinitions/Desired: {description: Number of
    desired replicas, format: '', name: Desired, priority: 0, type: integer}, /rows/0/cells: [a, 1, 0, $any]}
- what: Scale subresource of a kind without one
  given:
  - send: POST /apis/{group}/v1/namespaces/{ns}/gadgets
    body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets/a/scale
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: gadgets, name: a}, kind: Status, message:
    'gadgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
