# Expressions of ValidatingAdmissionPolicies, and what clients are told. README.md explains the form.
usual:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it, labels: {team: blue}}, data: {a: "1", b: "two"}}

cases:
- what: condition that is met
  validating: [{validations: [{expression: object.data.a == '1'}]}]
  answer:
    code: 201

- what: condition that is not met
  validating: [{validations: [{expression: " object.data.a == '2' "}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: object.data.a == ''2'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.data.a
      == ''2'''

- what: fixed message
  validating: [{validations: [{expression: "false", message: " denied  "}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: message of an expression
  validating: [{validations: [{expression: "false", message: denied, messageExpression: "'a is ' + object.data.a"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      a is 1'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: a is 1'

- what: message expression that fails
  validating: [{validations: [{expression: "false", message: denied, messageExpression: "'' + object.data.none"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: message expression that fails without a fixed message
  validating: [{validations: [{expression: "false", messageExpression: "'' + object.data.none"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: message expression that returns blanks
  validating: [{validations: [{expression: "false", message: denied, messageExpression: "'  '"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: message expression that returns two lines
  validating: [{validations: [{expression: "false", message: denied, messageExpression: "'a\\nb'"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: message expression that returns too much
  validating:
  - validations:
    - expression: "false"
      message: denied
      messageExpression: "lists.range(600).map(i, '0123456789').join()"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: message expression that costs too much, of a condition that is met
  validating:
  - validations:
    - expression: "true"
      messageExpression: "string(lists.range(1000000).all(i, i >= 0))"
  answer:
    code: 201

- what: message expressions that exceed the budget, of conditions that are met
  validating:
  - variables: [{name: numbers, expression: lists.range(400)}]
    validations: &expensive_messages
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
    - {expression: "true", messageExpression: "string(variables.numbers.all(i, variables.numbers.all(j, i + j >= 0)))"}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed messageExpression: validation failed due to running out of cost budget, no further validation rules will
      be run'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed messageExpression: validation
      failed due to running out of cost budget, no further validation rules will be run'

- what: the same with failures ignored
  validating:
  - failurePolicy: Ignore
    variables: [{name: numbers, expression: lists.range(400)}]
    validations: *expensive_messages
  answer:
    code: 201

- what: the reason Forbidden
  validating: [{validations: [{expression: "false", reason: Forbidden}]}]
  answer:
    code: 403
    reason: Forbidden
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: the reason Invalid
  validating: [{validations: [{expression: "false", reason: Invalid}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: the reason RequestEntityTooLarge
  validating: [{validations: [{expression: "false", reason: RequestEntityTooLarge}]}]
  answer:
    code: 413
    reason: RequestEntityTooLarge
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: several conditions that are not met
  validating:
  - validations:
    - {expression: "true"}
    - {expression: object.data.a == '2', reason: Forbidden}
    - {expression: object.data.b == '2'}
  answer:
    code: 403
    reason: Forbidden
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: object.data.a == ''2'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.data.a
      == ''2'''

- what: missing field
  validating: [{validations: [{expression: object.data.none == '1'}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.data.none == ''1'''' resulted in error: no such key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.data.none
      == ''1'''' resulted in error: no such key: none'

- what: missing field with failures ignored
  validating: [{failurePolicy: Ignore, validations: [{expression: object.data.none == '1'}]}]
  answer:
    code: 201

- what: condition that is not met beside one that fails, with failures ignored
  validating: [{failurePolicy: Ignore, validations: [{expression: object.data.none == '1'}, {expression: "false"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: missing parent
  validating: [{validations: [{expression: object.spec.replicas > 1}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.spec.replicas > 1'' resulted in error: no such key: spec'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.spec.replicas
      > 1'' resulted in error: no such key: spec'

- what: field that is tested first
  validating: [{validations: [{expression: "!has(object.data.none) || object.data.none == '1'"}]}]
  answer:
    code: 201

- what: has() of a field in a missing parent
  validating: [{validations: [{expression: has(object.spec.replicas)}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''has(object.spec.replicas)'' resulted in error: no such key: spec'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''has(object.spec.replicas)''
      resulted in error: no such key: spec'

- what: optional field
  validating: [{validations: [{expression: "object.?data.none.orValue('x') == 'y'"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: object.?data.none.orValue(''x'') == ''y'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.?data.none.orValue(''x'')
      == ''y'''

- what: comparison of different types
  validating: [{validations: [{expression: object.data.a > 1}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.data.a > 1'' resulted in error: no such overload'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.data.a > 1''
      resulted in error: no such overload'

- what: function with a value of another type
  validating: [{validations: [{expression: object.data.size() > 5 && object.metadata.startsWith('a')}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: object.data.size() > 5 && object.metadata.startsWith(''a'')'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.data.size()
      > 5 && object.metadata.startsWith(''a'')'

- what: index beyond the end of a list
  validating: [{validations: [{expression: "[1, 2][int(object.data.a) + 5] == 1"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''[1, 2][int(object.data.a) + 5] == 1'' resulted in error: index out of bounds: 6'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''[1, 2][int(object.data.a)
      + 5] == 1'' resulted in error: index out of bounds: 6'

- what: division by zero
  validating: [{validations: [{expression: 1 / (int(object.data.a) - 1) == 0}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''1 / (int(object.data.a) - 1) == 0'' resulted in error: division by zero'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''1 / (int(object.data.a)
      - 1) == 0'' resulted in error: division by zero'

- what: text that is no number
  validating: [{validations: [{expression: int(object.data.b) == 2}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''int(object.data.b) == 2'' resulted in error: type conversion error from ''string'' to ''int'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''int(object.data.b)
      == 2'' resulted in error: type conversion error from ''string'' to ''int'''

- what: error that the other operand makes up for
  validating: [{validations: [{expression: object.data.none == '1' || object.data.a == '1'}]}]
  answer:
    code: 201

- what: quantities and semantic versions
  validating:
  - validations: [{expression: "quantity('1Gi').isGreaterThan(quantity('1G')) && semver('1.2.3').isLessThan(semver('1.2.2'))"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: quantity(''1Gi'').isGreaterThan(quantity(''1G'')) && semver(''1.2.3'').isLessThan(semver(''1.2.2''))'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: quantity(''1Gi'').isGreaterThan(quantity(''1G''))
      && semver(''1.2.3'').isLessThan(semver(''1.2.2''))'

- what: the type and the metadata of the object
  validating:
  - validations:
    - expression: "false"
      messageExpression: "object.apiVersion + ' ' + object.kind + ' ' + object.metadata.namespace + ' ' + object.metadata.name"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      v1 ConfigMap $ns it'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: v1 ConfigMap $ns it'

- what: fields of the metadata that the server sets
  validating:
  - validations:
    - expression: "false"
      messageExpression: "string(has(object.metadata.uid)) + string(has(object.metadata.creationTimestamp)) + string(has(object.metadata.resourceVersion)) + string(has(object.metadata.managedFields))"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      truetruefalsetrue'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: truetruefalsetrue'

- what: the old object on creation
  validating: [{validations: [{expression: oldObject != null}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: oldObject != null'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: oldObject !=
      null'

- what: a field of the old object on creation
  validating: [{validations: [{expression: oldObject.data.a == '1'}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''oldObject.data.a == ''1'''' resulted in error: no such key: data'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''oldObject.data.a
      == ''1'''' resulted in error: no such key: data'

- what: the request on creation
  validating:
  - validations:
    - expression: "false"
      messageExpression: >-
        request.operation + ' ' + request.name + ' ' + request.namespace + ' ' + request.kind.kind + ' ' +
        request.resource.resource + ' ' + request.requestKind.version + ' ' +
        string(request.dryRun)
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE it $ns ConfigMap configmaps v1 false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE it $ns ConfigMap configmaps
      v1 false'

- what: the options of a creation
  validating:
  - validations:
    - expression: "false"
      messageExpression: "request.options.kind + ' ' + request.options.apiVersion + ' ' + request.options.fieldManager + ' ' + request.options.dryRun.join(',') + ' ' + string(request.dryRun)"
  send: POST /api/v1/namespaces/$ns/configmaps?dryRun=All&fieldManager=me&fieldValidation=Strict
  body: {metadata: {name: it}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CreateOptions meta.k8s.io/v1 me All true'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CreateOptions meta.k8s.io/v1 me
      All true'

- what: members of the request that are empty
  validating:
  - validations:
    - expression: "false"
      messageExpression: "string(has(request.subResource)) + string(has(request.requestSubResource)) + string(has(request.dryRun))"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      falsefalsetrue'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: falsefalsetrue'

- what: all members of the request
  validating:
  - validations:
    - expression: "false"
      messageExpression: "dyn(request).map(name, name).filter(name, true).sortBy(name, name).join(' ')"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      dryRun kind name namespace object oldObject operation options requestKind requestResource resource uid userInfo'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: dryRun kind name namespace object
      oldObject operation options requestKind requestResource resource uid userInfo'

- what: a generated name
  validating: [{validations: [{expression: "has(request.name) && object.metadata.generateName == 'it-' && object.metadata.name.startsWith('it-')"}]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {generateName: it-}}
  answer:
    code: 201

- what: the namespace of the object
  validating:
  - validations:
    - expression: "false"
      messageExpression: "namespaceObject.metadata.name + ' ' + namespaceObject.metadata.labels['kubernetes.io/metadata.name'] + ' ' + namespaceObject.status.phase + ' ' + namespaceObject.spec.finalizers.join(',')"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      $ns $ns Active kubernetes'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: $ns $ns Active kubernetes'

- what: times of the namespace are text
  validating: [{validations: [{expression: "namespaceObject.metadata.creationTimestamp > timestamp('2020-01-01T00:00:00Z')"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''namespaceObject.metadata.creationTimestamp > timestamp(''2020-01-01T00:00:00Z'')'' resulted in
      error: no such overload'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''namespaceObject.metadata.creationTimestamp
      > timestamp(''2020-01-01T00:00:00Z'')'' resulted in error: no such overload'

- what: fields that the namespace does not have
  validating:
  - validations:
    - expression: "false"
      messageExpression: "string(has(dyn(namespaceObject).metadata.managedFields)) + string(has(dyn(namespaceObject).kind)) + string(has(namespaceObject.metadata.annotations))"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      falsefalsefalse'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: falsefalsefalse'

- what: variables that use each other
  validating:
  - variables:
    - {name: one, expression: int(object.data.a)}
    - {name: two, expression: variables.one + 1}
    validations: [{expression: variables.two == 3, messageExpression: "'two is ' + string(variables.two)"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      two is 2'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: two is 2'

- what: variable that fails
  validating:
  - variables: [{name: bad, expression: object.data.none}]
    validations: [{expression: variables.bad == '1'}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''variables.bad == ''1'''' resulted in error: composited variable "bad" fails to evaluate: no such
      key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''variables.bad ==
      ''1'''' resulted in error: composited variable "bad" fails to evaluate: no such key: none'

- what: variable that fails and is not used
  validating:
  - variables: [{name: bad, expression: object.data.none}]
    validations: [{expression: "true || variables.bad == '1'"}]
  answer:
    code: 201

- what: variable that fails because of another
  validating:
  - variables: [{name: bad, expression: object.data.none}, {name: worse, expression: variables.bad + 'x'}]
    validations: [{expression: variables.worse == '1'}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''variables.worse == ''1'''' resulted in error: composited variable "worse" fails to evaluate: composited
      variable "bad" fails to evaluate: no such key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''variables.worse ==
      ''1'''' resulted in error: composited variable "worse" fails to evaluate: composited variable "bad" fails to
      evaluate: no such key: none'

- what: variable that fails in the message
  validating:
  - variables: [{name: bad, expression: object.data.none}]
    validations: [{expression: "false", message: denied, messageExpression: "'' + variables.bad"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'

- what: variables that are optional, maps and lists
  validating:
  - variables:
    - {name: none, expression: "object.?data.none"}
    - {name: map, expression: "{'a': 1}"}
    - {name: list, expression: "object.data.map(k, k)"}
    validations:
    - expression: "variables.none.hasValue() || variables.map.a == 2 || variables.list.size() == 3"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: variables.none.hasValue() || variables.map.a == 2 || variables.list.size() == 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: variables.none.hasValue()
      || variables.map.a == 2 || variables.list.size() == 3'

- what: number of variables
  validating:
  - variables: [{name: one, expression: "1"}]
    validations: [{expression: dyn(variables).size() == 1}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''dyn(variables).size() == 1'' resulted in error: no such overload: size'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''dyn(variables).size()
      == 1'' resulted in error: no such overload: size'

- what: name among the variables
  validating:
  - variables: [{name: one, expression: "1"}]
    validations: [{expression: "'one' in dyn(variables)"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''''one'' in dyn(variables)'' resulted in error: no such overload'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''''one'' in dyn(variables)''
      resulted in error: no such overload'

- what: all variables
  validating:
  - variables: [{name: one, expression: "1"}, {name: two, expression: "2"}]
    validations: [{expression: "has(variables.one) && dyn(variables).all(name, dyn(variables)[name] > 0) && dyn(variables) == dyn(variables)"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''has(variables.one) && dyn(variables).all(name, dyn(variables)[name] > 0) && dyn(variables) == dyn(variables)''
      resulted in error: no such overload'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''has(variables.one)
      && dyn(variables).all(name, dyn(variables)[name] > 0) && dyn(variables) == dyn(variables)'' resulted in error:
      no such overload'

- what: variables and another map
  validating:
  - variables: [{name: one, expression: "1"}]
    validations: [{expression: "dyn(variables) == dyn({'one': 1})"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''dyn(variables) == dyn({''one'': 1})'' resulted in error: no such overload'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''dyn(variables) ==
      dyn({''one'': 1})'' resulted in error: no such overload'

- what: other map and variables
  validating:
  - variables: [{name: one, expression: "1"}]
    validations: [{expression: "dyn({'one': 1}) == dyn(variables)"}]
  answer:
    code: 201

- what: condition that costs too much
  validating: [{validations: [{expression: "lists.range(1000000).all(i, i >= 0)"}, {expression: "false"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''lists.range(1000000).all(i, i >= 0)'' resulted in error: operation cancelled: actual cost limit
      exceeded'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''lists.range(1000000).all(i,
      i >= 0)'' resulted in error: operation cancelled: actual cost limit exceeded'

- what: variable that costs too much
  validating:
  - variables: [{name: much, expression: "lists.range(1000000).all(i, i >= 0)"}]
    validations: [{expression: variables.much}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''variables.much'' resulted in error: composited variable "much" fails to evaluate: operation cancelled:
      actual cost limit exceeded'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''variables.much''
      resulted in error: composited variable "much" fails to evaluate: operation cancelled: actual cost limit exceeded'

- what: conditions that exceed the budget together
  validating:
  - variables: [{name: numbers, expression: lists.range(400)}]
    validations: &expensive
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
    - {expression: "variables.numbers.all(i, variables.numbers.all(j, i + j >= 0))"}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      validation failed due to running out of cost budget, no further validation rules will be run'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: validation failed due to running
      out of cost budget, no further validation rules will be run'

- what: the same conditions with failures ignored
  validating:
  - failurePolicy: Ignore
    variables: [{name: numbers, expression: lists.range(400)}]
    validations: *expensive
  answer:
    code: 201

- what: warning
  validating: [{validations: [{expression: "false", message: denied}], bindings: [{validationActions: [Warn]}]}]
  answer:
    code: 201
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': denied'

- what: warnings of several conditions
  validating:
  - validations: [{expression: "false", message: one}, {expression: "false", message: two}]
    bindings: [{validationActions: [Warn, Audit]}]
  answer:
    code: 201
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': one'
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': two'

- what: warning of a condition that fails
  validating: [{validations: [{expression: object.data.none == '1'}], bindings: [{validationActions: [Warn]}]}]
  answer:
    code: 201
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': expression ''object.data.none
      == ''1'''' resulted in error: no such key: none'

- what: warning with a line end
  validating: [{validations: [{expression: "object.data.a == '2' &&\n object.data.b == '2'"}], bindings: [{validationActions: [Warn]}]}]
  answer:
    code: 201

- what: audit annotation instead of a denial
  validating: [{validations: [{expression: "false"}], bindings: [{validationActions: [Audit]}]}]
  answer:
    code: 201

- what: warning beside a denial by another binding
  validating:
  - validations: [{expression: "false", message: denied}]
    bindings: [{validationActions: [Warn]}, {validationActions: [Deny, Audit]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-1'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-1'' denied request: denied'
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': denied'

- what: audit annotation of the policy
  validating: [{auditAnnotations: [{key: a, valueExpression: "object.data.a + ''"}]}]
  answer:
    code: 201

- what: audit annotation that fails
  validating: [{auditAnnotations: [{key: a, valueExpression: object.data.none + ''}], bindings: [{validationActions: [Warn]}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.data.none + '''''' resulted in error: no such key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.data.none
      + '''''' resulted in error: no such key: none'

- what: audit annotation that fails, with failures ignored
  validating: [{failurePolicy: Ignore, auditAnnotations: [{key: a, valueExpression: object.data.none + ''}]}]
  answer:
    code: 201

- what: audit annotation without a value
  validating: [{auditAnnotations: [{key: a, valueExpression: "null"}, {key: b, valueExpression: "''"}]}]
  answer:
    code: 201

- what: audit annotation that checks a permission
  validating: [{auditAnnotations: [{key: a, valueExpression: authorizer.path('/').check('get').reason()}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.path(''/'').check(''get'').reason()'' resulted in error: no such attribute(s): authorizer'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.path(''/'').check(''get'').reason()''
      resulted in error: no such attribute(s): authorizer'

- what: policy without a binding
  validating: [{validations: [{expression: "false"}], bindings: []}]
  answer:
    code: 201

- what: text beyond ASCII
  validating: [{validations: [{expression: "object.data.a != 'ü'"}]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it}, data: {a: ü}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: object.data.a != ''ü'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.data.a
      != ''ü'''

- what: string functions
  validating:
  - validations:
    - expression: "false"
      messageExpression: "'%s %d %.2f'.format([object.data.b.upperAscii(), 5, 1.5]) + ' ' + object.data.b.replace('w', 'W') + ' ' + object.data.b.split('w').join('-') + ' ' + object.data.b.find('[a-t]+')"
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      TWO 5 1.50 tWo t-o t'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: TWO 5 1.50 tWo t-o t'
