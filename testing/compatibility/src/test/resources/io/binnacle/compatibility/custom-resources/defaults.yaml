# Defaults of OpenAPI schemas.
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
                size: {type: integer, default: 3}
                list: {type: array, default: [a, b], items: {type: string}}
                nullable: {type: string, nullable: true, default: x}
                port: {x-kubernetes-int-or-string: true, default: 80%}
                inner:
                  type: object
                  properties: {color: {type: string, default: red}, size: {type: integer}}
                whole:
                  type: object
                  default: {}
                  properties: {color: {type: string, default: red}, size: {type: integer}}
                parts:
                  type: array
                  items: {type: object, properties: {color: {type: string, default: red}, size: {type: integer}}}
                named:
                  type: object
                  additionalProperties: {type: object, properties: {color: {type: string, default: red}}}
                free:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties: {color: {type: string, default: red}}
            status: {type: object, properties: {phase: {type: string, default: New}}}
      subresources: {status: {}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {}}
rows:
- what: Default of missing fields
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], nullable: x, port: '80%', size: 3,
    whole: {color: red}}}
- what: No defaults without a parent
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: null}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}}
- what: Defaults of nested objects, items and map values
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {inner: {}, whole: {size: 1}, parts: [{}, {color: blue}], named: {a: {}}, free: {b: c}}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {free: {b: c, color: red}, inner: {color: red}, list:
    [a, b], named: {a: {color: red}}, nullable: x, parts: [{color: red}, {color: blue}], port: '80%', size: 3, whole:
    {color: red, size: 1}}}
- what: null gets the default unless the field is nullable
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: null, nullable: null, list: null, inner: {color: null}}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {inner: {color: red}, list: [a, b], nullable: null,
    port: '80%', size: 3, whole: {color: red}}}
- what: Empty and zero values get no default
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {list: [], size: 0}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [], nullable: x, port: '80%', size: 0, whole:
    {color: red}}}
- what: Defaults in status
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], nullable: x, port: '80%', size: 3,
    whole: {color: red}}, status: {phase: New}}
- what: Default after a merge patch removes the field
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {size: 5}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {size: null}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], nullable: x, port: '80%', size: 3,
    whole: {color: red}}}
- what: Defaults in PUT
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {size: 5}}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {/metadata/resourceVersion: '{rv}'}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], nullable: x, port: '80%', size: 3,
    whole: {color: red}}}
- what: Defaulted fields are owned by the manager that creates the object
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {inner: {}}}
  status: 201
  values: {/metadata/managedFields: [{apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'.': {},
    'f:inner': {'.': {}, 'f:color': {}}, 'f:list': {}, 'f:nullable': {}, 'f:port': {}, 'f:size': {}, 'f:whole': {'.':
    {}, 'f:color': {}}}}, manager: client, operation: Update, time: $any}]}
- what: Defaulted fields are not owned after apply
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  change: {/spec: {inner: {}}}
  status: 201
  values: {/metadata/managedFields: [{apiVersion: '{group}/v1', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:inner':
    {}}}, manager: me, operation: Apply, time: $any}], /spec: {inner: {color: red}, list: [a, b], nullable: x, port:
    '80%', size: 3, whole: {color: red}}}
