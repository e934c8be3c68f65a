# Changes of a CustomResourceDefinition that has objects and watches.
base:
  apiVersion: apiextensions.k8s.io/v1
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
            spec: {type: object, properties: {size: {type: integer}, color: {type: string}}}
rows:
- what: A new default shows in stored objects
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color/default, value: red}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  until: {/spec/color: red}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, size: 1}}
- what: A removed field is pruned from stored objects when they are read
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1, color: red}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: remove, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  until: {/spec/#: 1}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: A field that is added again shows its stored value
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1, color: red}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: remove, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color}]
  - {send: 'GET /apis/{group}/v1/namespaces/{ns}/widgets/a', until: {/spec/#: 1}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color, value: {type: string}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  until: {/spec/#: 2}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, size: 1}}
- what: Stored objects that violate the changed schema can be read
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: replace, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size, value: {type: string}}]
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets?dryRun=All
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: b}, spec: {size: 1}}
    until: {status: 422}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}
- what: A changed schema ends watches
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  send: GET /apis/{group}/v1/widgets?watch=true&timeoutSeconds=20
  during:
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/color/default, value: red}]
  status: 200
  response: [{object: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1,
    name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}, type: ADDED}]
- what: Changed labels of the definition do not end watches
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  send: GET /apis/{group}/v1/widgets?watch=true&timeoutSeconds=60
  events: 1
  during:
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {labels: {a: b}}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  status: 200
  response: [{object: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1,
    name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}, type: ADDED}]
- what: Deleting a definition sends DELETED events for its objects
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1}}
  send: GET /apis/{group}/v1/widgets?watch=true&resourceVersion={rv}&timeoutSeconds=20
  during:
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  status: 200
  response: [{object: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1,
    name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {size: 1}}, type: DELETED}]
- what: A version that is no longer served
  given:
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change:
      /spec/versions/-: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
  - {send: 'GET /apis/{group}/v2/widgets', until: {status: 200}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body: [{op: replace, path: /spec/versions/1/served, value: false}]
  send: GET /apis/{group}/v2/widgets
  until: {status: 404}
  status: 404
  text: "404 page not found\n"
