# CEL rules: messages, transition rules, costs and libraries. A rule fails when `show` has its name, and returns the
# results of expressions in its message.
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
          x-kubernetes-validations:
          - {rule: "self.metadata.name != 'forbidden'", message: that name is taken}
          - {rule: "!has(self.spec) || !has(self.spec.name) || self.spec.name == self.kind + '-' + self.metadata.name"}
          properties:
            spec:
              type: object
              x-kubernetes-validations:
              - {rule: '!has(self.least) || !has(self.most) || self.least <= self.most', message: least is more than most}
              - {rule: '!has(self.least) || self.least != 13'}
              - {rule: '!has(self.least) || self.least != 14', messageExpression: "'least is %d'.format([self.least])"}
              - {rule: '!has(self.least) || self.least != 15', messageExpression: "'' + self.name", message: the other message}
              - {rule: '!has(self.least) || self.least != 16', messageExpression: "''", message: not empty}
              - {rule: '!has(self.least) || self.least != 17', messageExpression: "'two' + '\\n' + 'lines'"}
              - {rule: '!has(self.least) || self.least != 18', reason: FieldValueForbidden, fieldPath: .least, message: never}
              - {rule: '!has(self.least) || self.least != 19', reason: FieldValueRequired, fieldPath: .most}
              - {rule: '!has(self.least) || self.least != 20', reason: FieldValueDuplicate, fieldPath: '.labels[''a.b'']'}
              - {rule: '!has(self.least) || self.least != 21 || self.most > 1'}
              - {rule: '!has(self.least) || self.least != 22 || self.labels[''a''] == ''b'''}
              - {rule: '!has(self.least) || self.least != 23 || 1 / (self.least - 23) > 0'}
              - {rule: '!has(oldSelf.least) || has(self.least)', message: least stays}
              - rule: "!has(self.show) || self.show != 'strings'"
                messageExpression: >-
                  '%s %s %s %s %s %s %s %s %s %s'.format([' a b '.trim().upperAscii(), 'a-b-c'.split('-', 2),
                  'abcabc'.replace('b', 'x', 1), 'abc'.substring(1), 'abc'.charAt(2), 'abcabc'.lastIndexOf('c'),
                  'ÄB'.lowerAscii(), 'äöü'.size(), self.names.join('+'), strings.quote('a"b')])
              - rule: "!has(self.show) || self.show != 'format'"
                messageExpression: >-
                  '%s %d %.2f %x %b %e %s %s'.format(['a', 5, 1.005, 255, 5, 1234.5, [1, 2], {'a': true}])
              - rule: "!has(self.show) || self.show != 'lists'"
                messageExpression: >-
                  '%s %s %s %s %s %s'.format([[1, 2, 3].sum(), [3, 1, 2].min(), [3, 1, 2].max(),
                  [1, 3, 2].isSorted(), [1, 2, 1].indexOf(1), [1, 2, 1].lastIndexOf(1)])
              - rule: "!has(self.show) || self.show != 'regex'"
                messageExpression: >-
                  '%s %s %s %s'.format(['abc 123 def 456'.find('[0-9]+'), 'abc 123 def 456'.findAll('[0-9]+'),
                  'a1b2'.findAll('[0-9]', 1), 'abc'.matches('^b')])
              - rule: "!has(self.show) || self.show != 'urls'"
                messageExpression: >-
                  '%s %s %s %s %s %s %s'.format([url('https://a.example:80/b%20c?d=e&d=f').getScheme(),
                  url('https://a.example:80/b').getHost(), url('https://a.example:80/b').getHostname(),
                  url('https://a.example:80/b').getPort(), url('https://a.example/b%20c').getEscapedPath(),
                  url('https://a.example/?d=e&d=f').getQuery(), isURL('a b')])
              - rule: "!has(self.show) || self.show != 'quantities'"
                messageExpression: >-
                  '%s %s %s %s %s %s'.format([quantity('1.5Gi').isGreaterThan(quantity('1500M')),
                  quantity('50k').asInteger(), quantity('1500m').asApproximateFloat(),
                  quantity('1').add(quantity('500m')).compareTo(quantity('1.5')), isQuantity('1.5X'),
                  sign(quantity('-2'))])
              - rule: "!has(self.show) || self.show != 'addresses'"
                messageExpression: >-
                  '%s %s %s %s %s %s %s %s'.format([ip('::1').isLoopback(), ip('10.0.0.1').family(), isIP('1.2.3'),
                  cidr('10.0.0.0/8').containsIP('10.1.1.1'), cidr('10.0.0.0/8').containsCIDR('11.0.0.0/16'),
                  string(cidr('10.1.2.3/8').masked()), cidr('10.0.0.0/8').prefixLength(), ip.isCanonical('::0001')])
              - rule: "!has(self.show) || self.show != 'sets'"
                messageExpression: >-
                  '%s %s %s'.format([sets.contains([1, 2], [1]), sets.equivalent([1, 1, 2], [2, 1]),
                  sets.intersects([1], [2])])
              - rule: "!has(self.show) || self.show != 'optionals'"
                messageExpression: >-
                  '%s %s %s %s'.format([self.?name.orValue('none'), self.?least.hasValue(),
                  {'a': 1}[?'b'].optMap(v, v + 1).orValue(7), [1, 2][?5].orValue(9)])
              - rule: "!has(self.show) || self.show != 'semver'"
                messageExpression: >-
                  '%s %s %s %s'.format([semver('1.2.3').isLessThan(semver('1.10.0')), semver('1.2.3-rc.1').major(),
                  isSemver('v1.2'), semver('v1.2', true).patch()])
              - rule: "!has(self.show) || self.show != 'formats'"
                messageExpression: >-
                  '%s %s %s'.format([format.dns1123Label().validate('a_b').hasValue(),
                  format.dns1123Label().validate('a_b').value()[0], format.named('uuid').hasValue()])
              - rule: "!has(self.show) || self.show != 'times'"
                messageExpression: >-
                  '%s %s %s %s'.format([timestamp('2026-01-31T10:00:00Z') + duration('36h'), duration('90m'),
                  timestamp('2026-01-31T10:00:00Z').getDayOfWeek(), duration('90m').getMinutes()])
              - rule: "!has(self.show) || self.show != 'comprehensions'"
                messageExpression: >-
                  '%s %s %s %s'.format([[1, 2, 3].filter(x, x > 1).map(x, x * 2), [1, 2].exists_one(x, x == 1),
                  {'a': 1, 'b': 2}.exists(k, k == 'b'), [1, 2, 3].all(i, x, i < x)])
              - rule: "!has(self.show) || self.show != 'numbers'"
                messageExpression: >-
                  '%s %s %s %s %s %s %s %s'.format([7 / 2, -7 % 3, 7.0 / 2.0, int(2.9), uint(5), double('1e3'),
                  1 < 1.5, type(1) == int])
              properties:
                show: {type: string, maxLength: 20}
                name: {type: string, maxLength: 50}
                names: {type: array, maxItems: 3, items: {type: string, maxLength: 10}}
                least: {type: integer}
                most: {type: integer}
                labels: {type: object, maxProperties: 5, additionalProperties: {type: string, maxLength: 10}}
                fixed: {type: string, maxLength: 10, x-kubernetes-validations: [{rule: self == oldSelf, message: it is fixed}]}
                grows:
                  type: integer
                  x-kubernetes-validations: [{rule: 'self >= oldSelf', messageExpression: "'%d is less than %d'.format([self, oldSelf])"}]
                born:
                  type: integer
                  x-kubernetes-validations:
                  - {rule: 'oldSelf.hasValue() || self == 1', optionalOldSelf: true, message: begins with 1}
                parts:
                  type: array
                  maxItems: 5
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations: [{rule: "self.exists(p, p.name == 'main')", message: no main part}]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string, maxLength: 10}
                      size: {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}
                intOrString: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: 'type(self) == int ? self > 1 : self == ''a'''}]}
                time: {type: string, format: date-time, x-kubernetes-validations: [{rule: "self > timestamp('2026-01-01T00:00:00Z')"}]}
                keyword:
                  type: object
                  properties: {in: {type: integer}, a-b: {type: integer}, 'c.d': {type: integer}, e__f: {type: integer}}
                  x-kubernetes-validations: [{rule: self.__in__ + self.a__dash__b + self.c__dot__d + self.e__underscores__f == 4}]
                embedded:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations: [{rule: "self.kind == 'Pod' && self.metadata.name.startsWith('a')"}]
                costly:
                  type: integer
                  x-kubernetes-validations:
                  - rule: >-
                      [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(a, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(b, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(c,
                      [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(d, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(e, a + b + c + d + e + self >= 0)))))
                many:
                  type: array
                  maxItems: 10
                  items:
                    type: integer
                    x-kubernetes-validations:
                    - rule: &loop >-
                        [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(a, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(b, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(c,
                        [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(d, [0, 1, 2, 3, 4, 5, 6, 7, 8].all(e, self >= 0)))))
                    - {rule: *loop}
                    - {rule: *loop}
            status: {type: object, properties: {size: {type: integer, x-kubernetes-validations: [{rule: self > 1}]}}}
      subresources: {status: {}}
base: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}, spec: {}}
rows:

# ---- messages

- what: message
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 2, most: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: least is more than
    most', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: least is more than most', metadata: {}, reason: Invalid,
    status: Failure}
- what: Rule without a message
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 13}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: failed rule:
    !has(self.least) || self.least != 13', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid value: failed rule: !has(self.least) ||
    self.least != 13', metadata: {}, reason: Invalid, status: Failure}
- what: messageExpression
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 14}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: least is 14',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: least is 14', metadata: {}, reason: Invalid, status: Failure}
- what: messageExpression that fails at run time
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 15}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: the other message',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: the other message', metadata: {}, reason: Invalid, status: Failure}
- what: messageExpression with an empty result
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 16}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: not empty', reason:
    FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec: Invalid value: not empty', metadata: {}, reason: Invalid, status: Failure}
- what: messageExpression with a line break
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 17}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: failed rule:
    !has(self.least) || self.least != 17', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid value: failed rule: !has(self.least) ||
    self.least != 17', metadata: {}, reason: Invalid, status: Failure}
- what: reason and fieldPath
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 18}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.least, message: 'Forbidden: never', reason:
    FieldValueForbidden}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec.least: Forbidden: never', metadata: {}, reason: Invalid, status: Failure}
- what: fieldPath of a missing field
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 19}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.most, message: 'Required value: failed rule:
    !has(self.least) || self.least != 19', reason: FieldValueRequired}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec.most: Required value: failed rule: !has(self.least) ||
    self.least != 19', metadata: {}, reason: Invalid, status: Failure}
- what: fieldPath of a map key
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 20, labels: {a.b: c}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.labels[a.b]', message: Duplicate value,
    reason: FieldValueDuplicate}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group}
    "a" is invalid: spec.labels[a.b]: Duplicate value', metadata: {}, reason: Invalid, status: Failure}
- what: Missing field in a rule
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 21}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: "object": no such
    key: most evaluating rule: !has(self.least) || self.least != 21 || self.most > 1', reason: FieldValueInvalid}],
    group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid
    value: "object": no such key: most evaluating rule: !has(self.least) || self.least != 21 || self.most > 1',
    metadata: {}, reason: Invalid, status: Failure}
- what: Missing map key in a rule
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 22, labels: {}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: "object": no such
    key: a evaluating rule: !has(self.least) || self.least != 22 || self.labels[''a''] == ''b''', reason:
    FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec: Invalid value: "object": no such key: a evaluating rule: !has(self.least) || self.least != 22 ||
    self.labels[''a''] == ''b''', metadata: {}, reason: Invalid, status: Failure}
- what: Division by zero
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 23}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: "object": division
    by zero evaluating rule: !has(self.least) || self.least != 23 || 1 / (self.least - 23) > 0', reason:
    FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec: Invalid value: "object": division by zero evaluating rule: !has(self.least) || self.least != 23 ||
    1 / (self.least - 23) > 0', metadata: {}, reason: Invalid, status: Failure}
- what: Rules at the root with metadata and kind
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/metadata/name: forbidden, /spec: {name: x}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: failed rule:
    !has(self.spec) || !has(self.spec.name) || self.spec.name == self.kind + ''-'' + self.metadata.name', reason:
    FieldValueInvalid}, {field: '<nil>', message: 'Invalid value: that name is taken', reason: FieldValueInvalid}],
    group: '{group}', kind: Widget, name: forbidden}, kind: Status, message: 'Widget.{group} "forbidden" is invalid:
    [<nil>: Invalid value: failed rule: !has(self.spec) || !has(self.spec.name) || self.spec.name == self.kind + ''-''
    + self.metadata.name, <nil>: Invalid value: that name is taken]', metadata: {}, reason: Invalid, status: Failure}
- what: Rules are not checked while types are wrong
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 14, most: x, parts: []}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: spec.most, message: 'Invalid value: "string": spec.most in body
    must be of type integer: "string"', reason: FieldValueTypeInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: [<nil>: Invalid value: null: some validation rules were not
    checked because the object was invalid; correct the existing errors to complete validation, spec.most: Invalid
    value: "string": spec.most in body must be of type integer: "string"]', metadata: {}, reason: Invalid, status:
    Failure}
- what: Rules are not checked while other validation fails
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 14, name: far-too-long-a-name-for-this-field-which-has-fifty-at-most}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: '<nil>', message: 'Invalid value: null: some
    validation rules were not checked because the object was invalid; correct the existing errors to complete
    validation', reason: FieldValueInvalid}, {field: spec.name, message: 'Too long: may not be more than 50 bytes',
    reason: FieldValueTooLong}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: [<nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
    correct the existing errors to complete validation, spec.name: Too long: may not be more than 50 bytes]',
    metadata: {}, reason: Invalid, status: Failure}
- what: Rules of several fields
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {least: 14, intOrString: b, born: 2, parts: [{name: a}], time: '2025-01-01T00:00:00Z'}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: least is 14',
    reason: FieldValueInvalid}, {field: spec.born, message: 'Invalid value: 2: begins with 1', reason:
    FieldValueInvalid}, {field: spec.intOrString, message: 'Invalid value: "b": failed rule: type(self) == int ? self
    > 1 : self == ''a''', reason: FieldValueInvalid}, {field: spec.parts, message: 'Invalid value: no main part',
    reason: FieldValueInvalid}, {field: spec.time, message: 'Invalid value: "2025-01-01T00:00:00Z": failed rule: self
    > timestamp(''2026-01-01T00:00:00Z'')', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: [spec.born: Invalid value: 2: begins with 1,
    spec.intOrString: Invalid value: "b": failed rule: type(self) == int ? self > 1 : self == ''a'', spec.parts:
    Invalid value: no main part, spec.time: Invalid value: "2025-01-01T00:00:00Z": failed rule: self >
    timestamp(''2026-01-01T00:00:00Z''), spec: Invalid value: least is 14]', metadata: {}, reason: Invalid, status:
    Failure}
- what: Escaped field names
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {keyword: {in: 1, a-b: 1, c.d: 1, e__f: 2}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.keyword, message: 'Invalid value: failed rule:
    self.__in__ + self.a__dash__b + self.c__dot__d + self.e__underscores__f == 4', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.keyword: Invalid
    value: failed rule: self.__in__ + self.a__dash__b + self.c__dot__d + self.e__underscores__f == 4', metadata: {},
    reason: Invalid, status: Failure}
- what: kind and metadata of an embedded resource
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {embedded: {apiVersion: v1, kind: Pod, metadata: {name: b}}}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.embedded, message: 'Invalid value: failed
    rule: self.kind == ''Pod'' && self.metadata.name.startsWith(''a'')', reason: FieldValueInvalid}], group:
    '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.embedded: Invalid
    value: failed rule: self.kind == ''Pod'' && self.metadata.name.startsWith(''a'')', metadata: {}, reason: Invalid,
    status: Failure}
- what: Type of an int-or-string
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {intOrString: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.intOrString, message: 'Invalid value: 1:
    failed rule: type(self) == int ? self > 1 : self == ''a''', reason: FieldValueInvalid}], group: '{group}', kind:
    Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec.intOrString: Invalid value: 1:
    failed rule: type(self) == int ? self > 1 : self == ''a''', metadata: {}, reason: Invalid, status: Failure}
- what: Rule in status
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {size: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: status.size, message: 'Invalid value: 1: failed
    rule: self > 1', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: status.size: Invalid value: 1: failed rule: self > 1', metadata: {}, reason:
    Invalid, status: Failure}

# ---- transition rules

- what: Transition rule
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {fixed: a}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {fixed: b}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.fixed, message: 'Invalid value: "b": it is
    fixed', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec.fixed: Invalid value: "b": it is fixed', metadata: {}, reason: Invalid,
    status: Failure}
- what: Transition rule is not checked when the field is removed
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {fixed: a}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {fixed: null}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {}}
- what: Transition rule of the parent when the field is removed
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {least: 1}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {least: null}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: least stays',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: least stays', metadata: {}, reason: Invalid, status: Failure}
- what: oldSelf in messageExpression
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {grows: 5}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {grows: 4}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.grows, message: 'Invalid value: 4: 4 is less
    than 5', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec.grows: Invalid value: 4: 4 is less than 5', metadata: {}, reason: Invalid,
    status: Failure}
- what: optionalOldSelf on create
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {born: 2}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.born, message: 'Invalid value: 2: begins with
    1', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group}
    "a" is invalid: spec.born: Invalid value: 2: begins with 1', metadata: {}, reason: Invalid, status: Failure}
- what: optionalOldSelf on update
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {born: 1}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {born: 2}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, generation: 2, name: a,
    namespace: '{ns}', resourceVersion: $any, uid: $any}, spec: {born: 2}}
- what: Transition rule in a list map correlates items by key
  given: [{send: 'POST /apis/{group}/v1/namespaces/{ns}/widgets', change: {/spec: {parts: [{name: main, size: 1}, {name: b, size: 2}]}}}]
  send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {parts: [{name: b, size: 3}, {name: c, size: 4}, {name: main, size: 1}]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.parts[0].size', message: 'Invalid value: 3:
    failed rule: self == oldSelf', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind:
    Status, message: 'Widget.{group} "a" is invalid: spec.parts[0].size: Invalid value: 3: failed rule: self ==
    oldSelf', metadata: {}, reason: Invalid, status: Failure}

# ---- costs

- what: Run-time cost limit of one rule
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {costly: 1}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec.costly, message: 'Invalid value: "integer":
    ''operation cancelled: actual cost limit exceeded'': no further validation rules will be run due to call cost
    exceeds limit for rule: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(a, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(b, [0, 1, 2, 3,
    4, 5, 6, 7, 8, 9].all(c, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(d, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(e, a + b + c + d
    + e + self >= 0)))))', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status,
    message: 'Widget.{group} "a" is invalid: spec.costly: Invalid value: "integer": ''operation cancelled: actual cost
    limit exceeded'': no further validation rules will be run due to call cost exceeds limit for rule: [0, 1, 2, 3, 4,
    5, 6, 7, 8, 9].all(a, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(b, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(c, [0, 1, 2, 3, 4,
    5, 6, 7, 8, 9].all(d, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(e, a + b + c + d + e + self >= 0)))))', metadata: {},
    reason: Invalid, status: Failure}
- what: Run-time cost budget of an object
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {many: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: 'spec.many[6]', message: 'Invalid value: "integer":
    validation failed due to running out of cost budget, no further validation rules will be run', reason:
    FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a" is
    invalid: spec.many[6]: Invalid value: "integer": validation failed due to running out of cost budget, no further
    validation rules will be run', metadata: {}, reason: Invalid, status: Failure}

# ---- libraries

- what: Strings
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: strings, names: [a, b]}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: "Invalid value: A B [\"a\", \"b-c\"]
    axcabc bc c 5 \u00c4b 3 a+b \"a\\\"b\"", reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: "Widget.{group} \"a\" is invalid: spec: Invalid value: A B [\"a\", \"b-c\"] axcabc bc c 5
    \u00c4b 3 a+b \"a\\\"b\"", metadata: {}, reason: Invalid, status: Failure}
- what: String format
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: format}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: "Invalid value: a 5 1.00 ff 101
    1.234500\u00d710\u2070\u00b3 [1, 2] {\"a\":true}", reason: FieldValueInvalid}], group: '{group}', kind: Widget,
    name: a}, kind: Status, message: "Widget.{group} \"a\" is invalid: spec: Invalid value: a 5 1.00 ff 101
    1.234500\u00d710\u2070\u00b3 [1, 2] {\"a\":true}", metadata: {}, reason: Invalid, status: Failure}
- what: Lists
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: lists}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: 6 1 3 false 0 2',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: 6 1 3 false 0 2', metadata: {}, reason: Invalid, status: Failure}
- what: Regular expressions
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: regex}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: 123 ["123", "456"]
    ["1"] false', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: 123 ["123", "456"] ["1"] false', metadata: {}, reason:
    Invalid, status: Failure}
- what: URLs
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: urls}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: https a.example:80
    a.example 80 /b%20c {"d":["e", "f"]} false', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name:
    a}, kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid value: https a.example:80 a.example 80
    /b%20c {"d":["e", "f"]} false', metadata: {}, reason: Invalid, status: Failure}
- what: Quantities
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: quantities}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: true 50000 1.5 0
    false -1', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: true 50000 1.5 0 false -1', metadata: {}, reason: Invalid,
    status: Failure}
- what: IP addresses and CIDRs
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: addresses}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: true 4 false true
    false 10.0.0.0/8 8 false', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status,
    message: 'Widget.{group} "a" is invalid: spec: Invalid value: true 4 false true false 10.0.0.0/8 8 false',
    metadata: {}, reason: Invalid, status: Failure}
- what: Sets
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: sets}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: true true false',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: true true false', metadata: {}, reason: Invalid, status: Failure}
- what: Optionals
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: optionals}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: none false 7 9',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: none false 7 9', metadata: {}, reason: Invalid, status: Failure}
- what: Semantic versions
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: semver}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: true 1 false 0',
    reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message: 'Widget.{group} "a"
    is invalid: spec: Invalid value: true 1 false 0', metadata: {}, reason: Invalid, status: Failure}
- what: Named formats
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: formats}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: true a lowercase RFC
    1123 label must consist of lower case alphanumeric characters or ''-'', and must start and end with an
    alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is
    ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'') true', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a},
    kind: Status, message: 'Widget.{group} "a" is invalid: spec: Invalid value: true a lowercase RFC 1123 label must
    consist of lower case alphanumeric characters or ''-'', and must start and end with an alphanumeric character
    (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'') true',
    metadata: {}, reason: Invalid, status: Failure}
- what: Timestamps and durations
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: times}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: 2026-02-01T22:00:00Z
    5400s 6 90', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: 2026-02-01T22:00:00Z 5400s 6 90', metadata: {}, reason:
    Invalid, status: Failure}
- what: Macros
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: comprehensions}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: [4, 6] true true
    true', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: [4, 6] true true true', metadata: {}, reason: Invalid,
    status: Failure}
- what: Numbers
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  change: {/spec: {show: numbers}}
  status: 422
  response: {apiVersion: v1, code: 422, details: {causes: [{field: spec, message: 'Invalid value: 3 -1 3.5 2 5 1000
    true true', reason: FieldValueInvalid}], group: '{group}', kind: Widget, name: a}, kind: Status, message:
    'Widget.{group} "a" is invalid: spec: Invalid value: 3 -1 3.5 2 5 1000 true true', metadata: {}, reason: Invalid,
    status: Failure}
