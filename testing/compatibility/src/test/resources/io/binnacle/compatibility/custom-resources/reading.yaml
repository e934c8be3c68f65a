# Tables, metadata only, selectors, media types and watches.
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
                ratio: {type: number}
                color: {type: string}
                ready: {type: boolean}
                since: {type: string}
                parts: {type: array, items: {type: object, properties: {name: {type: string}}}}
                labels: {type: object, additionalProperties: {type: string}}
      selectableFields: [{jsonPath: .spec.color}, {jsonPath: .spec.size}, {jsonPath: .spec.ready}]
      additionalPrinterColumns:
      - {name: Size, type: integer, jsonPath: .spec.size, description: How large it is}
      - {name: Ratio, type: number, format: double, jsonPath: .spec.ratio}
      - {name: Color, type: string, jsonPath: .spec.color}
      - {name: Ready, type: boolean, jsonPath: .spec.ready}
      - {name: Since, type: date, jsonPath: .spec.since}
      - {name: Parts, type: string, jsonPath: '.spec.parts[*].name', priority: 1}
      - {name: First, type: string, jsonPath: '.spec.parts[0].name', priority: 1}
      - {name: Last, type: string, jsonPath: '.spec.parts[-1:].name', priority: 1}
      - {name: Chosen, type: string, jsonPath: '.spec.parts[?(@.name=="b")].name', priority: 1}
      - {name: Labels, type: string, jsonPath: .spec.labels, priority: 1}
      - {name: Dotted, type: string, jsonPath: '.spec.labels.a\.b', priority: 1}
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
base:
  apiVersion: '{group}/v1'
  kind: Widget
  metadata: {name: a, labels: {app: one}}
  spec:
    size: 1
    ratio: 0.5
    color: red
    ready: true
    since: '2020-01-01T00:00:00Z'
    parts: [{name: a}, {name: b}, {name: c}]
    labels: {a.b: x, c: 'y'}
rows:

# ---- tables

- what: Table with printer columns
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec/since: null}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/columnDefinitions/Parts: {description: 'Custom resource definition column (in JSONPath format):
    .spec.parts[*].name', format: '', name: Parts, priority: 1, type: string}, /columnDefinitions/Ratio: {description:
    'Custom resource definition column (in JSONPath format): .spec.ratio', format: double, name: Ratio, priority: 0,
    type: number}, /columnDefinitions/Size: {description: How large it is, format: '', name: Size, priority: 0, type:
    integer}, /rows/0/cells: [a, 1, 0.5, red, true, null, a, a, c, b, '{"a.b":"x","c":"y"}', x], /rows/0/object/kind:
    PartialObjectMetadata}
- what: Table cells of missing and invalid values
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/name: b, /spec: {size: 0, ready: false, color: '', parts: [], since: yesterday}}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/columnDefinitions/#: 12, /rows/0/cells: [a, null, null, null, null, null, null, null, null, null, null,
    null], /rows/1/cells: [b, 0, null, '', false, '<invalid>', null, null, null, null, null, null]}
- what: Table with includeObject=None
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?includeObject=None
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/rows: [{cells: [a, null, null, null, null, null, null, null, null, null, null, null], object: null}]}
- what: Table with includeObject=Object
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {size: 1}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?includeObject=Object
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/rows/0/object/kind: Widget, /rows/0/object/spec: {size: 1}}
- what: Unknown value of includeObject
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?includeObject=Some
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'Unable to convert to Table as requested:
    includeObject: Invalid value: "Some": must be ''Metadata'', ''Object'', ''None'', or empty', metadata: {}, reason:
    BadRequest, status: Failure}
- what: Table without printer columns
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  response: {apiVersion: meta.k8s.io/v1, columnDefinitions: [{description: 'Name must be unique within a namespace. Is
    required when creating resources, although some resources may allow a client to request the generation of an
    appropriate name automatically. Name is primarily intended for creation idempotence and configuration definition.
    Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names',
    format: name, name: Name, priority: 0, type: string}, {description: "CreationTimestamp is a timestamp representing
    the server time when this object was created. It is not guaranteed to be set in happens-before order across
    separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.\n\nPopulated
    by the system. Read-only. Null for lists. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata", format: '', name:
    Age, priority: 0, type: date}], kind: Table, metadata: {resourceVersion: $any}, rows: [{cells: [a, $any], object:
    {apiVersion: meta.k8s.io/v1, kind: PartialObjectMetadata, metadata: {creationTimestamp: $any, generation: 1, name:
    a, namespace: '{ns}', resourceVersion: $any, uid: $any}}}]}
- what: Table without rows
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/columnDefinitions/#: 2, /metadata/resourceVersion: $any, /rows: []}
- what: Watch as Tables
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: b}}}
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets?watch=true&timeoutSeconds=1
  with: {Accept: application/json;as=Table;v=v1;g=meta.k8s.io}
  status: 200
  values: {/0/object/columnDefinitions/#: 2, /0/object/rows/0/cells: [a, $any], /0/type: ADDED,
    /1/object/columnDefinitions: $none, /1/object/rows/0/cells: [b, $any]}

# ---- metadata only

- what: PartialObjectMetadata
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Accept: application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io}
  status: 200
  response: {apiVersion: meta.k8s.io/v1, kind: PartialObjectMetadata, metadata: {creationTimestamp: $any, generation:
    1, labels: {app: one}, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}}
- what: PartialObjectMetadataList
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Accept: application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io}
  status: 200
  response: {apiVersion: meta.k8s.io/v1, items: [{apiVersion: meta.k8s.io/v1, kind: PartialObjectMetadata, metadata:
    {creationTimestamp: $any, generation: 1, labels: {app: one}, name: a, namespace: '{ns}', resourceVersion: $any,
    uid: $any}}], kind: PartialObjectMetadataList, metadata: {resourceVersion: $any}}
- what: PartialObjectMetadata of a list
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets
  with: {Accept: application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io}
  status: 406
  response: {apiVersion: v1, code: 406, kind: Status, message: 'you requested PartialObjectMetadata, but the requested
    object is a list (*unstructured.UnstructuredList)', metadata: {}, reason: NotAcceptable, status: Failure}
- what: Watch as PartialObjectMetadata
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?watch=true&timeoutSeconds=1
  with: {Accept: application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io}
  status: 200
  response: [{object: {apiVersion: meta.k8s.io/v1, kind: PartialObjectMetadata, metadata: {creationTimestamp: $any,
    generation: 1, labels: {app: one}, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}}, type: ADDED}]
- what: PartialObjectMetadata as protobuf
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Accept: 'application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;v=v1;g=meta.k8s.io'}
  status: 200

# ---- media types

- what: Custom resources as protobuf
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Accept: application/vnd.kubernetes.protobuf}
  status: 406
- what: Protobuf or JSON
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Accept: 'application/vnd.kubernetes.protobuf,application/json'}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, labels: {app:
    one}, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, labels: {a.b: x, c: 'y'},
    parts: [{name: a}, {name: b}, {name: c}], ratio: 0.5, ready: true, since: '2020-01-01T00:00:00Z', size: 1}}
- what: Error as YAML
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {size: 1, color: 'yes', ratio: 1.5}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/nothing
  with: {Accept: application/yaml}
  status: 404
  text: "apiVersion: v1\ncode: 404\ndetails:\n  group: {group}\n  kind: widgets\n  name: nothing\nkind:
    Status\nmessage: widgets.{group} \"nothing\" not found\nmetadata: {}\nreason: NotFound\nstatus: Failure\n"

# ---- selectors

- what: Field selector with a selectable string
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/name: b, /spec/color: blue}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?fieldSelector=spec.color%3Dblue
  status: 200
  values: {/items/#: 1, /items/0/metadata/name: b}
- what: Field selector with an integer, a boolean and a missing string
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/name: b, /spec: {size: 1}}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?fieldSelector=spec.size%3D1,spec.ready%21%3Dtrue,spec.color%3D
  status: 200
  values: {/items/#: 1, /items/0/metadata/name: b}
- what: Field selector with a field that is not selectable
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?fieldSelector=spec.ratio%3D1
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'field label not supported: spec.ratio', metadata: {},
    reason: BadRequest, status: Failure}
- what: Field selector with name and namespace
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}}]
  send: GET /apis/{group}/v1/gadgets?fieldSelector=metadata.name%3Da,metadata.namespace%3D{ns}
  status: 200
  values: {/items/#: 1, /items/0/metadata/name: a}
- what: Field selector for a kind without selectableFields
  send: GET /apis/{group}/v1/gadgets?fieldSelector=spec.color%3Dblue
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'field label not supported: spec.color', metadata: {},
    reason: BadRequest, status: Failure}
- what: Invalid field selector
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?fieldSelector=spec.color
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'invalid selector: ''spec.color''; can''t understand
    ''spec.color''', metadata: {}, reason: BadRequest, status: Failure}
- what: Watch with a field selector sends DELETED when the object no longer matches
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {color: red}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?watch=true&resourceVersion={rv}&timeoutSeconds=60&fieldSelector=spec.color%3Dred
  events: 1
  during:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {color: blue}}
  status: 200
  response: [{object: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1,
    labels: {app: one}, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red}}, type:
    DELETED}]
- what: Label selector
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata: {name: b, labels: {app: two}}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata: {name: c}}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?labelSelector=app+notin+%28one%29
  status: 200
  values: {/items/#: 2, /items/0/metadata/name: b, /items/1/metadata/name: c}
- what: Invalid label selector
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets?labelSelector=app+in+one
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'unable to parse requirement: found ''one'' expected:
    ''(''', metadata: {}, reason: BadRequest, status: Failure}

# ---- lists

- what: List
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets
  status: 200
  response: {apiVersion: '{group}/v1', items: [{apiVersion: '{group}/v1', kind: Gadget, metadata: {creationTimestamp:
    $any, generation: 1, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}}], kind: GadgetList, metadata:
    {continue: '', resourceVersion: $any}}
- what: Empty list
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets
  status: 200
  response: {apiVersion: '{group}/v1', items: [], kind: GadgetList, metadata: {continue: '', resourceVersion: $any}}
- what: List with a limit
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: a}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/gadgets', body: {apiVersion: '{group}/v1', kind: Gadget, metadata: {name: b}}}
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets?limit=1
  status: 200
  values: {/items/#: 1, /metadata/continue: $any, /metadata/remainingItemCount: 1}
- what: GET of a missing object
  send: GET /apis/{group}/v1/namespaces/{ns}/gadgets/a
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: gadgets, name: a}, kind: Status, message:
    'gadgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: List of an unknown resource
  send: GET /apis/{group}/v1/namespaces/{ns}/gizmos
  status: 404
  text: "404 page not found\n"
- what: GET of an object without its namespace
  send: GET /apis/{group}/v1/gadgets/a
  status: 404
  text: "404 page not found\n"
