# Match conditions, and the variable `authorizer`. README.md explains the form.
usual:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it}, data: {a: "1"}}

anchors:
- &role
  send: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$ns/roles
  body:
    metadata: {name: it}
    rules:
    - {apiGroups: [""], resources: [configmaps], verbs: [create]}
    - {apiGroups: [""], resources: [pods, pods/log], verbs: [get]}
    - {apiGroups: [apps], resources: [deployments], resourceNames: [one], verbs: [update]}
- &binding
  send: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$ns/rolebindings
  body:
    metadata: {name: it}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: it}
    subjects:
    - {apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}
    - {kind: ServiceAccount, namespace: $ns, name: builder}
- &check "authorizer.group('').resource('pods').namespace('$ns').check('get').allowed()"

cases:
- what: condition that holds
  validating: [{matchConditions: [{name: a, expression: object.data.a == '1'}], validations: [{expression: "false"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: condition that does not hold
  validating: [{matchConditions: [{name: a, expression: object.data.a == '1'}, {name: b, expression: object.data.a == '2'}], validations: [{expression: "false"}]}]
  answer:
    code: 201

- what: condition that fails
  validating: [{matchConditions: [{name: a, expression: object.data.none == '1'}], validations: [{expression: "true"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.data.none == ''1'''' resulted in error: no such key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.data.none
      == ''1'''' resulted in error: no such key: none'

- what: condition that fails, with failures ignored
  validating: [{failurePolicy: Ignore, matchConditions: [{name: a, expression: object.data.none == '1'}], validations: [{expression: "false"}]}]
  answer:
    code: 201

- what: two conditions that fail
  validating: [{matchConditions: [{name: a, expression: object.data.none == '1'}, {name: b, expression: object.none == '1'}], validations: [{expression: "true"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      [expression ''object.data.none == ''1'''' resulted in error: no such key: none, expression ''object.none ==
      ''1'''' resulted in error: no such key: none]'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: [expression ''object.data.none
      == ''1'''' resulted in error: no such key: none, expression ''object.none == ''1'''' resulted in error: no such
      key: none]'

- what: the same failure twice
  validating: [{matchConditions: [{name: a, expression: object.none == '1'}, {name: b, expression: object.none == '1'}], validations: [{expression: "true"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''object.none == ''1'''' resulted in error: no such key: none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.none == ''1''''
      resulted in error: no such key: none'

- what: condition that fails beside one that does not hold
  validating: [{matchConditions: [{name: a, expression: object.data.none == '1'}, {name: b, expression: "false"}], validations: [{expression: "false"}]}]
  answer:
    code: 201

- what: condition that fails, with warnings only
  validating: [{matchConditions: [{name: a, expression: object.data.none == '1'}], validations: [{expression: "true"}], bindings: [{validationActions: [Warn]}]}]
  answer:
    code: 201
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': expression ''object.data.none
      == ''1'''' resulted in error: no such key: none'

- what: conditions that cost too much together
  validating:
  - matchConditions: &expensive
    - {name: a, expression: "lists.range(400).all(i, lists.range(400).all(j, i + j >= 0))"}
    - {name: b, expression: "lists.range(400).all(i, lists.range(400).all(j, i + j >= 0))"}
    - {name: c, expression: "lists.range(400).all(i, lists.range(400).all(j, i + j >= 0))"}
    - {name: d, expression: "false"}
    validations: [{expression: "true"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      validation failed due to running out of cost budget, no further validation rules will be run'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: validation failed due to running
      out of cost budget, no further validation rules will be run'

- what: the same conditions with failures ignored
  validating: [{failurePolicy: Ignore, matchConditions: *expensive, validations: [{expression: "false"}]}]
  answer:
    code: 201

- what: namespaceObject in a condition
  validating: [{matchConditions: [{name: a, expression: namespaceObject == null}], validations: [{expression: "false"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: the request in a condition
  validating: [{matchConditions: [{name: a, expression: "request.userInfo.username != 'jane' && request.name == 'it' && request.resource.version == 'v1'"}], validations: [{expression: "false"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: other version in a condition
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: ["*"], resources: [horizontalpodautoscalers]}]}
    matchConditions: [{name: a, expression: "request.resource.version + request.kind.version + request.requestKind.version == 'v2v1v2' && object.apiVersion == 'autoscaling/v1'"}]
    validations: [{expression: "false"}]
  send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers
  body: {metadata: {name: it}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: it}}}
  answer:
    code: 422
    reason: Invalid
    message: 'horizontalpodautoscalers.autoscaling "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding
      ''$ns-0-0'' denied request: failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: permission that an administrator has
  validating: [{validations: [{expression: "!authorizer.group('').resource('pods').check('get').allowed()", messageExpression: "'may'"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      may'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: may'

- what: permission that a user has
  given: [*role, *binding]
  validating: [{validations: [{expression: *check}, {expression: "!authorizer.group('').resource('pods').namespace('$ns').check('get').allowed()", message: jane may}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      jane may'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: jane may'

- what: the user
  given: [*role, *binding]
  validating:
  - validations:
    - expression: "false"
      messageExpression: "request.userInfo.username + ' ' + request.userInfo.groups.join(',') + ' ' + string(has(request.userInfo.uid)) + ' ' + string(has(request.userInfo.extra))"
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      jane system:authenticated false false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: jane system:authenticated false
      false'

- what: permission that a user does not have
  given: [*role, *binding]
  validating: [{validations: [{expression: "authorizer.group('').resource('pods').namespace('$ns').check('delete').allowed()"}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').check(''delete'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').check(''delete'').allowed()'

- what: permission in all namespaces
  given: [*role, *binding]
  validating: [{validations: [{expression: "authorizer.group('').resource('pods').check('get').allowed()"}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.group('''').resource(''pods'').check(''get'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.group('''').resource(''pods'').check(''get'').allowed()'

- what: permission for a subresource and for a name
  given: [*role, *binding]
  validating:
  - validations:
    - expression: authorizer.group('').resource('pods').subresource('log').namespace('$ns').check('get').allowed()
    - expression: "!authorizer.group('').resource('pods').subresource('exec').namespace('$ns').check('get').allowed()"
    - expression: authorizer.group('apps').resource('deployments').namespace('$ns').name('one').check('update').allowed()
    - expression: authorizer.group('apps').resource('deployments').namespace('$ns').name('two').check('update').allowed()
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.group(''apps'').resource(''deployments'').namespace(''$ns'').name(''two'').check(''update'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.group(''apps'').resource(''deployments'').namespace(''$ns'').name(''two'').check(''update'').allowed()'

- what: reasons of decisions
  given: [*role, *binding]
  validating:
  - variables:
    - {name: granted, expression: authorizer.group('').resource('pods').namespace('$ns').check('get')}
    - {name: refused, expression: authorizer.group('').resource('pods').namespace('$ns').check('delete')}
    validations:
    - expression: >-
        variables.granted.reason() == '' || variables.refused.reason() != '' || variables.granted.errored() || variables.granted.error() != ''
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: variables.granted.reason() == '''' || variables.refused.reason() != '''' || variables.granted.errored()
      || variables.granted.error() != '''''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: variables.granted.reason()
      == '''' || variables.refused.reason() != '''' || variables.granted.errored() || variables.granted.error() !=
      '''''

- what: text of a reason
  given: [*role, *binding]
  validating:
  - validations:
    - expression: >-
        authorizer.group('').resource('pods').namespace('$ns').check('get').reason() !=
        'RBAC: allowed by RoleBinding "it/$ns" of Role "it" to User "jane"'
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').check(''get'').reason() != ''RBAC:
      allowed by RoleBinding "it/$ns" of Role "it" to User "jane"'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').check(''get'').reason()
      != ''RBAC: allowed by RoleBinding "it/$ns" of Role "it" to User "jane"'''

- what: permission for the resource of the request
  given: [*role, *binding]
  validating: [{validations: [{expression: authorizer.requestResource.check('create').allowed()}, {expression: authorizer.requestResource.check('delete').allowed()}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.requestResource.check(''delete'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.requestResource.check(''delete'').allowed()'

- what: permission for a path
  given: [*role, *binding]
  validating: [{validations: [{expression: authorizer.path('/version').check('get').allowed()}, {expression: authorizer.path('/metrics').check('get').allowed()}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.path(''/metrics'').check(''get'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.path(''/metrics'').check(''get'').allowed()'

- what: permission of a service account
  given: [*role, *binding]
  validating:
  - validations:
    - expression: authorizer.serviceAccount('$ns', 'builder').group('').resource('pods').namespace('$ns').check('get').allowed()
    - expression: authorizer.serviceAccount('$ns', 'other').group('').resource('pods').namespace('$ns').check('get').allowed()
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.serviceAccount(''$ns'', ''other'').group('''').resource(''pods'').namespace(''$ns'').check(''get'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.serviceAccount(''$ns'',
      ''other'').group('''').resource(''pods'').namespace(''$ns'').check(''get'').allowed()'

- what: selectors of a permission
  given: [*role, *binding]
  validating:
  - validations:
    - expression: authorizer.group('').resource('pods').namespace('$ns').fieldSelector('spec.nodeName=one').labelSelector('a=b').check('get').allowed()
    - expression: authorizer.group('').resource('pods').namespace('$ns').labelSelector('a in (').check('delete').allowed()
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').labelSelector(''a in ('').check(''delete'').allowed()'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: authorizer.group('''').resource(''pods'').namespace(''$ns'').labelSelector(''a
      in ('').check(''delete'').allowed()'

- what: empty path
  validating: [{validations: [{expression: authorizer.path(' ').check('get').allowed()}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.path('' '').check(''get'').allowed()'' resulted in error: path must not be empty'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.path(''
      '').check(''get'').allowed()'' resulted in error: path must not be empty'

- what: empty resource
  validating: [{validations: [{expression: authorizer.group('').resource('').check('get').allowed()}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.group('''').resource('''').check(''get'').allowed()'' resulted in error: resource must
      not be empty'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.group('''').resource('''').check(''get'').allowed()''
      resulted in error: resource must not be empty'

- what: wrong name of a service account
  validating: [{validations: [{expression: "authorizer.serviceAccount('default', 'A').path('/').check('get').allowed()"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.serviceAccount(''default'', ''A'').path(''/'').check(''get'').allowed()'' resulted in
      error: Invalid service account name'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.serviceAccount(''default'',
      ''A'').path(''/'').check(''get'').allowed()'' resulted in error: Invalid service account name'

- what: wrong namespace of a service account
  validating: [{validations: [{expression: "authorizer.serviceAccount('a.b', 'a').path('/').check('get').allowed()"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.serviceAccount(''a.b'', ''a'').path(''/'').check(''get'').allowed()'' resulted in error:
      Invalid service account namespace'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.serviceAccount(''a.b'',
      ''a'').path(''/'').check(''get'').allowed()'' resulted in error: Invalid service account namespace'

- what: two checks in an expression
  validating: [{validations: [{expression: "authorizer.path('/a').check('get').allowed() && authorizer.path('/b').check('get').allowed()"}]}]
  answer:
    code: 201

- what: three checks in an expression
  validating: [{validations: [{expression: "authorizer.path('/a').check('get').allowed() && authorizer.path('/b').check('get').allowed() && authorizer.path('/c').check('get').allowed()"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''authorizer.path(''/a'').check(''get'').allowed() && authorizer.path(''/b'').check(''get'').allowed()
      && authorizer.path(''/c'').check(''get'').allowed()'' resulted in error: operation cancelled: actual cost limit
      exceeded'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''authorizer.path(''/a'').check(''get'').allowed()
      && authorizer.path(''/b'').check(''get'').allowed() && authorizer.path(''/c'').check(''get'').allowed()'' resulted
      in error: operation cancelled: actual cost limit exceeded'

- what: permission in a condition
  given: [*role, *binding]
  validating: [{matchConditions: [{name: a, expression: "!authorizer.requestResource.check('delete').allowed()"}], validations: [{expression: "false"}]}]
  as: jane
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: variable that checks a permission, in a message
  validating: [{variables: [{name: may, expression: authorizer.path('/').check('get').allowed()}], validations: [{expression: "!variables.may", message: denied, messageExpression: string(variables.may)}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: denied'
