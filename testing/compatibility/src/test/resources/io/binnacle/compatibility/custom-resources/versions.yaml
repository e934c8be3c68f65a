# Several versions with conversion strategy None.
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
            spec: {type: object, properties: {size: {type: integer}, color: {type: string}, both: {type: integer, maximum: 5}}}
    - name: v2
      served: true
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties: {size: {type: integer}, weight: {type: integer}, both: {type: integer}, shape: {type: string, default: round}}
      additionalPrinterColumns: [{name: Weight, type: integer, jsonPath: .spec.weight}]
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    - name: v1alpha1
      served: true
      storage: false
      deprecated: true
      deprecationWarning: Widgets of the first hour are gone soon
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1, color: red}}
rows:
- what: Read another version without its defaults
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v2/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: List another version
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v2/namespaces/{ns}/widgets
  status: 200
  response: {apiVersion: '{group}/v2', items: [{apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp:
    $any, generation: 1, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}], kind:
    WidgetList, metadata: {continue: '', resourceVersion: $any}}
- what: Fields unknown to the storage version are not stored
  given:
  - send: POST /apis/{group}/v2/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {size: 1, weight: 5}}
  send: GET /apis/{group}/v2/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: Fields unknown to the storage version are missing in the response to a create
  send: POST /apis/{group}/v2/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {size: 1, weight: 5}}
  status: 201
  response: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: Validation uses the schema of the requested version
  send: POST /apis/{group}/v2/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {both: 9}}
  status: 201
  response: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {both: 9}}
- what: A value that is invalid in one version was written in another
  given:
  - send: POST /apis/{group}/v2/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {both: 9}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {both: 8}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.both, message: 'Invalid value: 8: spec.both in
    body should be less than or equal to 5', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec.both: Invalid value: 8: spec.both in body should be
    less than or equal to 5', metadata: {}, reason: Invalid, status: Failure}
- what: apiVersion of another served version
  send: POST /apis/{group}/v2/namespaces/{ns}/widgets
  change: {}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the API version in the data ({group}/v1) does not
    match the expected API version ({group}/v2)', metadata: {}, reason: BadRequest, status: Failure}
- what: Warning of a deprecated version
  send: GET /apis/{group}/v1beta1/namespaces/{ns}/widgets
  status: 200
  warnings: ['299 - "{group}/v1beta1 Widget is deprecated; use {group}/v2 Widget"']
  response: {apiVersion: '{group}/v1beta1', items: [], kind: WidgetList, metadata: {continue: '', resourceVersion:
    $any}}
- what: Custom warning of a deprecated version
  send: GET /apis/{group}/v1alpha1/namespaces/{ns}/widgets
  status: 200
  warnings: ['299 - "Widgets of the first hour are gone soon"']
  response: {apiVersion: '{group}/v1alpha1', items: [], kind: WidgetList, metadata: {continue: '', resourceVersion:
    $any}}
- what: Warning of a deprecated version on create
  send: POST /apis/{group}/v1beta1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1beta1', kind: Widget, metadata: {name: a}}
  status: 201
  warnings: ['299 - "{group}/v1beta1 Widget is deprecated; use {group}/v2 Widget"']
  response: {apiVersion: '{group}/v1beta1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}}
- what: Printer columns of another version
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v2/namespaces/{ns}/widgets
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  response: {apiVersion: meta.k8s.io/v1, columnDefinitions: [{description: 'Name must be unique within a namespace. Is
    required when creating resources, although some resources may allow a client to request the generation of an
    appropriate name automatically. Name is primarily intended for creation idempotence and configuration definition.
    Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names',
    format: name, name: Name, priority: 0, type: string}, {description: 'Custom resource definition column (in
    JSONPath format): .spec.weight', format: '', name: Weight, priority: 0, type: integer}], kind: Table, metadata:
    {resourceVersion: $any}, rows: [{cells: [a, null], object: {apiVersion: meta.k8s.io/v1, kind:
    PartialObjectMetadata, metadata: {creationTimestamp: $any, generation: 1, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}}}]}
- what: Watch another version
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v2/namespaces/{ns}/widgets?watch=true&timeoutSeconds=1
  status: 200
  response: [{object: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1,
    name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}, type: ADDED}]
- what: managedFields of updates in two versions
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets?fieldManager=one', change: {}}]
  send: PATCH /apis/{group}/v1beta1/namespaces/{ns}/widgets/a?fieldManager=two
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {both: 2}}
  status: 200
  warnings: ['299 - "{group}/v1beta1 Widget is deprecated; use {group}/v2 Widget"']
  values: {/metadata/managedFields/one: {apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'.':
    {}, 'f:color': {}, 'f:size': {}}}, manager: one, operation: Update, time: $any}, /metadata/managedFields/two:
    {apiVersion: '{group}/v1beta1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:both': {}}}, manager: two,
    operation: Update, time: $any}, /spec: {both: 2, color: red, size: 1}}
- what: Apply in two versions
  given:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    change: {}
  send: PATCH /apis/{group}/v2/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {size: 1, both: 1}}
  status: 200
  values: {/metadata/managedFields: [{apiVersion: '{group}/v2', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:both':
    {}, 'f:size': {}}}, manager: me, operation: Apply, time: $any}], /spec: {both: 1, size: 1}}
- what: Version does not exist
  send: GET /apis/{group}/v3/namespaces/{ns}/widgets
  status: 404
  text: "404 page not found\n"
- what: Apply what is there, in a version with a default that the storage version lacks
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v2/namespaces/{ns}/widgets/a?fieldManager=me
    with: {Content-Type: application/apply-patch+yaml}
    body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  send: PATCH /apis/{group}/v2/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: '{group}/v2', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  status: 200
  response: {apiVersion: '{group}/v2', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
