# Patches, preconditions, dry runs and deletion.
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
              properties: {size: {type: integer}, color: {type: string}, list: {type: array, items: {type: string}}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'worlds.{group}'}
  spec:
    group: '{group}'
    scope: Cluster
    names: {plural: worlds, singular: world, kind: World, listKind: WorldList}
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {size: 1, list: [a, b]}}
rows:

# ---- patches

- what: Merge patch
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {size: null, color: red, list: [c]}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: red, list: [c]}}
- what: Merge patch to an invalid value
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {size: large}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.size, message: 'Invalid value: "string":
    spec.size in body must be of type integer: "string"', reason: FieldValueTypeInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.size: Invalid value: "string":
    spec.size in body must be of type integer: "string"', metadata: {}, reason: Invalid, status: Failure}
- what: Empty merge patch
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], size: 1}}
- what: Merge patch that is not JSON
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: '{'
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'error decoding patch: unexpected end of JSON input',
    metadata: {}, reason: BadRequest, status: Failure}
- what: JSON patch
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/json-patch+json}
  body:
  - {op: test, path: /spec/size, value: 1}
  - {op: replace, path: /spec/size, value: 2}
  - {op: add, path: /spec/list/1, value: x}
  - {op: move, from: /spec/list/0, path: /spec/color}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {color: a, list: [x, b], size: 2}}
- what: JSON patch with a failing test
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/json-patch+json}
  body: [{op: test, path: /spec/size, value: 2}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {}, kind: Status, message: the server rejected our request due to an
    error in our request, metadata: {}, reason: Invalid, status: Failure}
- what: JSON patch that removes a missing field
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/json-patch+json}
  body: [{op: remove, path: /spec/color}]
  status: 422
  response: {apiVersion: v1, code: 422, details: {}, kind: Status, message: the server rejected our request due to an
    error in our request, metadata: {}, reason: Invalid, status: Failure}
- what: Strategic merge patch is not supported
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {size: 2}}
  status: 415
  response: {apiVersion: v1, code: 415, kind: Status, message: 'the body of the request was in an unknown format -
    accepted media types include: application/json-patch+json, application/merge-patch+json,
    application/apply-patch+yaml', metadata: {}, reason: UnsupportedMediaType, status: Failure}
- what: Patch with application/json
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  body: {spec: {size: 2}}
  status: 415
  response: {apiVersion: v1, code: 415, kind: Status, message: 'the body of the request was in an unknown format -
    accepted media types include: application/json-patch+json, application/merge-patch+json,
    application/apply-patch+yaml', metadata: {}, reason: UnsupportedMediaType, status: Failure}
- what: Merge patch of a missing object
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {size: 2}}
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Merge patch with an old resourceVersion
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {resourceVersion: '1'}, spec: {size: 2}}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'Operation cannot be fulfilled on widgets.{group} "a": the object has been modified; please apply your changes to
    the latest version and try again', metadata: {}, reason: Conflict, status: Failure}
- what: Merge patch of the name
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {name: b}}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the name of the object (b) does not match the name on
    the URL (a)', metadata: {}, reason: BadRequest, status: Failure}

# ---- whole objects

- what: Create an existing object
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" already exists', metadata: {}, reason: AlreadyExists, status: Failure}
- what: Invalid generateName
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata: {generateName: A-}}
  status: 422
  values: {/details/causes/#: 1, /details/causes/0/field: metadata.name, /reason: Invalid}
- what: PUT without resourceVersion
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.resourceVersion, message: 'Invalid value:
    0: must be specified for an update', reason: FieldValueInvalid}], group: '{group}', kind: widgets, name: a}, kind:
    Status, message: 'widgets.{group} "a" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified
    for an update', metadata: {}, reason: Invalid, status: Failure}
- what: PUT with an old resourceVersion
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {/metadata/resourceVersion: '1'}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'Operation cannot be fulfilled on widgets.{group} "a": the object has been modified; please apply your changes to
    the latest version and try again', metadata: {}, reason: Conflict, status: Failure}
- what: PUT of a missing object
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {}
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: PUT without a name
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets
  change: {}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: name must be provided, metadata: {}, reason:
    BadRequest, status: Failure}
- what: PUT with another name
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {/metadata/name: b}
  status: 400
  response: {apiVersion: v1, code: 400, kind: Status, message: 'the name of the object (b) does not match the name on
    the URL (a)', metadata: {}, reason: BadRequest, status: Failure}
- what: PUT with another uid
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PUT /apis/{group}/v1/namespaces/{ns}/widgets/a
  change: {/metadata/resourceVersion: '{rv}', /metadata/uid: other}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'Operation cannot be fulfilled on widgets.{group} "a": StorageError: invalid object, Code: 4, Key:
    /registry/{group}/widgets/{ns}/a, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in
    precondition: other, UID in object meta: {uid}', metadata: {}, reason: Conflict, status: Failure}
- what: Create a cluster-scoped object with a namespace
  send: POST /apis/{group}/v1/worlds
  body: {apiVersion: '{group}/v1', kind: World, metadata: {name: '{ns}', namespace: default}}
  status: 201
  response: {apiVersion: '{group}/v1', kind: World, metadata: {creationTimestamp: $any, generation: 1, name: '{ns}',
    resourceVersion: $any, uid: $any}}
- what: Cluster-scoped resource in the path of a namespace
  send: GET /apis/{group}/v1/namespaces/{ns}/worlds
  status: 404
  text: "404 page not found\n"
- what: Create a cluster-scoped object
  send: POST /apis/{group}/v1/worlds
  body: {apiVersion: '{group}/v1', kind: World, metadata: {name: '{ns}'}, a: [1, {b: c}]}
  status: 201
  response: {a: [1, {b: c}], apiVersion: '{group}/v1', kind: World, metadata: {creationTimestamp: $any, generation: 1,
    name: '{ns}', resourceVersion: $any, uid: $any}}

# ---- dry runs

- what: GET after a dry-run create
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets?dryRun=All', change: {}}]
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Dry-run create
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?dryRun=All
  change: {}
  status: 201
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', uid: $any}, spec: {list: [a, b], size: 1}}
- what: GET after a dry-run patch
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?dryRun=All
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {size: 2}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], size: 1}}
- what: GET after a dry-run delete
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}
  - {send: 'DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a?dryRun=All'}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 1, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], size: 1}}
- what: Unknown value of dryRun
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets?dryRun=Some
  change: {}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: dryRun, message: 'Unsupported value: ["Some"]:
    supported values: "All"', reason: FieldValueNotSupported}], group: meta.k8s.io, kind: CreateOptions}, kind:
    Status, message: 'CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["Some"]: supported values:
    "All"', metadata: {}, reason: Invalid, status: Failure}

# ---- deletions

- what: Delete
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 200
  response: {apiVersion: v1, details: {group: '{group}', kind: widgets, name: a, uid: $any}, kind: Status, metadata:
    {}, status: Success}
- what: Delete an object with a finalizer
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/finalizers: [example.com/wait]}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, deletionGracePeriodSeconds:
    0, deletionTimestamp: $any, finalizers: [example.com/wait], generation: 2, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {list: [a, b], size: 1}}
- what: Add a finalizer to an object that is being deleted
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a'}
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {finalizers: [example.com/wait, example.com/more]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: metadata.finalizers, message: 'Forbidden: no new
    finalizers can be added if the object is being deleted, found new finalizers []string{"example.com/more"}',
    reason: FieldValueForbidden}, {field: metadata.finalizers, message: 'Forbidden: no new finalizers can be added if
    the object is being deleted, found new finalizers []string{"example.com/more"}', reason: FieldValueForbidden}],
    group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid:
    metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new
    finalizers []string{"example.com/more"}', metadata: {}, reason: Invalid, status: Failure}
- what: Remove the last finalizer of a deleted object
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a'}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: []}}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Delete with another uid as precondition
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  body: {apiVersion: v1, kind: DeleteOptions, preconditions: {uid: other}}
  status: 409
  response: {apiVersion: v1, code: 409, details: {group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Operation cannot be fulfilled on Widget.{group} "a": the UID in the precondition (other) does not match the UID
    in record ({uid}). The object might have been deleted and then recreated', metadata: {}, reason: Conflict, status:
    Failure}
- what: Delete with propagation policy Foreground
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  body: {apiVersion: v1, kind: DeleteOptions, propagationPolicy: Foreground}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, deletionGracePeriodSeconds:
    0, deletionTimestamp: $any, finalizers: [foregroundDeletion], generation: 2, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}, spec: {list: [a, b], size: 1}}
- what: Delete with an unknown propagation policy
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  body: {apiVersion: v1, kind: DeleteOptions, propagationPolicy: Sideways}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: propagationPolicy, message: 'Unsupported value:
    "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"', reason: FieldValueNotSupported}],
    group: meta.k8s.io, kind: DeleteOptions}, kind: Status, message: 'DeleteOptions.meta.k8s.io "" is invalid:
    propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"',
    metadata: {}, reason: Invalid, status: Failure}
- what: Delete a missing object
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets/a
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: '{group}', kind: widgets, name: a}, kind: Status, message:
    'widgets.{group} "a" not found', metadata: {}, reason: NotFound, status: Failure}
- what: Delete a collection by label
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/labels: {app: one}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/name: b}}
  send: DELETE /apis/{group}/v1/namespaces/{ns}/widgets?labelSelector=app%3Done
  status: 200
  response: {apiVersion: '{group}/v1', items: [{apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp:
    $any, generation: 1, labels: {app: one}, name: a, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec:
    {list: [a, b], size: 1}}], kind: WidgetList, metadata: {continue: '', resourceVersion: $any}}
- what: List after deleting a collection by label
  given:
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/labels: {app: one}}}
  - {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/metadata/name: b}}
  - {send: 'DELETE /apis/{group}/v1/namespaces/{ns}/widgets?labelSelector=app%3Done'}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets
  status: 200
  response: {apiVersion: '{group}/v1', items: [{apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp:
    $any, generation: 1, name: b, namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {list: [a, b], size:
    1}}], kind: WidgetList, metadata: {continue: '', resourceVersion: $any}}
- what: Delete a collection in all namespaces
  send: DELETE /apis/{group}/v1/widgets
  status: 404
  text: "404 page not found\n"
