# Updates of an object that violates a schema which became stricter: unchanged values are accepted.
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
            spec:
              type: object
              properties:
                color: {type: string}
                size: {type: integer}
                other: {type: string}
                rule: {type: string}
                always: {type: string}
                list: {type: array, items: {type: string}}
                parts:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}
                inner: {type: object, properties: {a: {type: string}, b: {type: string}}}
                typed: {type: string}
given: &given
- {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
- {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
- send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: &object
    apiVersion: '{group}/v1'
    kind: Widget
    metadata: {name: a}
    spec:
      color: yellow
      size: 20
      rule: bad
      always: bad
      list: [a, long]
      parts: [{name: a, size: 20}, {name: b, size: 1}]
      inner: {a: x}
      typed: x
- send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/merge-patch+json}
  body:
    spec:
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
                required: [other]
                properties:
                  color: {type: string, enum: [red, green]}
                  size: {type: integer, maximum: 10}
                  other: {type: string}
                  rule: {type: string, maxLength: 10, x-kubernetes-validations: [{rule: "self != 'bad'", message: it is bad}]}
                  always:
                    type: string
                    maxLength: 10
                    x-kubernetes-validations: [{rule: "oldSelf.hasValue() && self != 'bad'", optionalOldSelf: true, message: it is still bad}]
                  list: {type: array, items: {type: string, maxLength: 2}}
                  parts:
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer, maximum: 10}}}
                  inner: {type: object, required: [b], properties: {a: {type: string}, b: {type: string}}}
                  typed: {type: string}
- {send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets?dryRun=All', body: *object, until: {status: 422}}
rows:
- what: Create is validated fully
  given: *given
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body:
    apiVersion: '{group}/v1'
    kind: Widget
    metadata: {name: b}
    spec: {color: yellow, size: 20, rule: bad, always: bad, list: [a, long], parts: [{name: a, size: 20}], inner: {a: x}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: 'spec.list[1]', message: 'Too long: may not be more than 2
    bytes', reason: FieldValueTooLong}, {field: 'spec.parts[0].size', message: 'Invalid value: 20: spec.parts[0].size
    in body should be less than or equal to 10', reason: FieldValueInvalid}, {field: spec.color, message: 'Unsupported
    value: "yellow": supported values: "red", "green"', reason: FieldValueNotSupported}, {field: spec.inner.b,
    message: Required value, reason: FieldValueRequired}, {field: spec.other, message: Required value, reason:
    FieldValueRequired}, {field: spec.size, message: 'Invalid value: 20: spec.size in body should be less than or
    equal to 10', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: b}, kind: Status, message:
    'Widget.{group} "b" is invalid: [<nil>: Invalid value: null: some validation rules were not checked because the
    object was invalid; correct the existing errors to complete validation, spec.color: Unsupported value: "yellow":
    supported values: "red", "green", spec.inner.b: Required value, spec.list[1]: Too long: may not be more than 2
    bytes, spec.other: Required value, spec.parts[0].size: Invalid value: 20: spec.parts[0].size in body should be
    less than or equal to 10, spec.size: Invalid value: 20: spec.size in body should be less than or equal to 10]',
    metadata: {}, reason: Invalid, status: Failure}
- what: 'Change a label: only rules with optionalOldSelf are checked'
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  status: 422
  warnings: ['299 - "spec.rule: Invalid value: \"bad\": it is bad"']
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.always, message: 'Invalid value: "bad": it is
    still bad', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec.always: Invalid value: "bad": it is still bad', metadata: {}, reason:
    Invalid, status: Failure}
- what: 'Change a field: the spec lacks a required field'
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {typed: 'y'}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: spec.other, message: Required value, reason:
    FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [<nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
    correct the existing errors to complete validation, spec.other: Required value]', metadata: {}, reason: Invalid,
    status: Failure}
- what: 'Add the required field: unchanged invalid fields are accepted'
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good}}
  status: 200
  warnings: ['299 - "spec.rule: Invalid value: \"bad\": it is bad"']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {always: good, color: yellow, inner: {a: x}, list: [a,
    long], other: x, parts: [{name: a, size: 20}, {name: b, size: 1}], rule: bad, size: 20, typed: x}}
- what: Change invalid fields to other invalid values
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good, color: blue, size: 30}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: spec.color, message: 'Unsupported value: "blue": supported
    values: "red", "green"', reason: FieldValueNotSupported}, {field: spec.size, message: 'Invalid value: 30:
    spec.size in body should be less than or equal to 10', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: [<nil>: Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation, spec.color: Unsupported value: "blue": supported values: "red", "green", spec.size: Invalid value: 30:
    spec.size in body should be less than or equal to 10]', metadata: {}, reason: Invalid, status: Failure}
- what: Change an item of an atomic list with another invalid item
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good, list: [b, long]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: 'spec.list[1]', message: 'Too long: may not be more than 2
    bytes', reason: FieldValueTooLong}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: [<nil>: Invalid value: null: some validation rules were not checked because the
    object was invalid; correct the existing errors to complete validation, spec.list[1]: Too long: may not be more
    than 2 bytes]', metadata: {}, reason: Invalid, status: Failure}
- what: Reorder a list map with an unchanged invalid item
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good, parts: [{name: b, size: 2}, {name: a, size: 20}]}}
  status: 200
  warnings: ['299 - "spec.rule: Invalid value: \"bad\": it is bad"']
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {always: good, color: yellow, inner: {a: x}, list: [a,
    long], other: x, parts: [{name: b, size: 2}, {name: a, size: 20}], rule: bad, size: 20, typed: x}}
- what: Add an invalid item to a list map
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good, parts: [{name: a, size: 20}, {name: c, size: 20}]}}
  status: 422
  warnings: ['299 - "spec.rule: Invalid value: \"bad\": it is bad"']
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.parts[1].size', message: 'Invalid value: 20:
    spec.parts[1].size in body should be less than or equal to 10', reason: FieldValueInvalid}], group: '{group}',
    kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.parts[1].size: Invalid value:
    20: spec.parts[1].size in body should be less than or equal to 10', metadata: {}, reason: Invalid, status:
    Failure}
- what: Change an object that lacks a required field
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {other: x, always: good, inner: {a: 'y'}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: spec.inner.b, message: Required value, reason:
    FieldValueRequired}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: [<nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
    correct the existing errors to complete validation, spec.inner.b: Required value]', metadata: {}, reason: Invalid,
    status: Failure}
- what: Apply by another manager
  given: *given
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a?fieldManager=me&force=true
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {other: x, always: good, color: yellow, size: 11}}
  status: 422
  warnings: ['299 - "spec.rule: Invalid value: \"bad\": it is bad"']
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.size, message: 'Invalid value: 11: spec.size
    in body should be less than or equal to 10', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name:
    a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.size: Invalid value: 11: spec.size in body should
    be less than or equal to 10', metadata: {}, reason: Invalid, status: Failure}
