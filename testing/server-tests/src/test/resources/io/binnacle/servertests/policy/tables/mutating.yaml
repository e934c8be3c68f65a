# MutatingAdmissionPolicies. README.md explains the form.
usual:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  send: POST /apis/apps/v1/namespaces/$ns/deployments
  body: &deployment
    metadata: {name: it, labels: {team: blue}}
    spec:
      replicas: 1
      selector: {matchLabels: {app: it}}
      template:
        metadata: {labels: {app: it}}
        spec:
          containers:
          - {name: one, image: one, args: [a], env: [{name: A, value: "1"}], ports: [{containerPort: 80}]}
          - {name: two, image: two}

anchors:
- &created {send: POST /apis/apps/v1/namespaces/$ns/deployments, body: *deployment}
- &pods {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]}
- &maps {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps]}]}

cases:
- what: fields of an apply configuration
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'a': 'b'}}, spec: Object.spec{replicas: object.spec.replicas + 2}}"}}]}]
  see: [/metadata/labels, /spec/replicas, /spec/template/spec/containers/0/args]
  answer:
    code: 201
    values:
      /metadata/labels:
        a: b
        team: blue
      /spec/replicas: 3
      /spec/template/spec/containers/0/args:
      - a

- what: item of an associative list
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: [
          Object.spec.template.spec.containers{name: 'two', image: 'other'},
          Object.spec.template.spec.containers{name: 'three', image: 'three'}]}}}}
  see: [/spec/template/spec/containers/0/image, /spec/template/spec/containers/1/image, /spec/template/spec/containers/2/image, /spec/template/spec/containers/2/imagePullPolicy]
  answer:
    code: 201
    values:
      /spec/template/spec/containers/0/image: one
      /spec/template/spec/containers/1/image: other
      /spec/template/spec/containers/2/image: three
      /spec/template/spec/containers/2/imagePullPolicy: Always

- what: items that a loop creates
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers:
          object.spec.template.spec.containers.map(c, Object.spec.template.spec.containers{name: c.name,
          env: [Object.spec.template.spec.containers.env{name: 'B', value: c.image}]})}}}}
  see: [/spec/template/spec/containers/0/env, /spec/template/spec/containers/1/env]
  answer:
    code: 201
    values:
      /spec/template/spec/containers/0/env:
      - name: A
        value: '1'
      - name: B
        value: one
      /spec/template/spec/containers/1/env:
      - name: B
        value: two

- what: atomic list
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: [
          Object.spec.template.spec.containers{name: 'one', args: ['b']}]}}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .spec.template.spec.containers[0].args'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .spec.template.spec.containers[0].args'

- what: atomic struct
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{selector: Object.spec.selector{matchLabels: {'a': 'b'}}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .spec.selector'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .spec.selector'

- what: atomic map and its failure ignored
  mutating:
  - failurePolicy: Ignore
    mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{replicas: 5, template: Object.spec.template{spec: Object.spec.template.spec{nodeSelector: {'a': 'b'}}}}}
  see: [/spec/replicas, /spec/template/spec/nodeSelector]
  answer:
    code: 201
    values:
      /spec/replicas: 1
      /spec/template/spec/nodeSelector: null

- what: field that the kind does not have
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{none: 1}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.none: field not declared in schema'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.none: field not declared in schema'

- what: value of a wrong type
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 'three'}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.replicas: expected numeric (int or float), got string'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.replicas: expected numeric (int or float), got string'

- what: quantity that is none
  mutating:
  - matchConstraints: *pods
    mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{containers: [Object.spec.containers{name: 'one', resources:
          Object.spec.containers.resources{limits: {'cpu': 'much'}}}]}}
  send: POST /api/v1/namespaces/$ns/pods
  body: {metadata: {name: it}, spec: {containers: [{name: one, image: one}]}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: unable to convert unstructured object to /v1,
      Kind=Pod: quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: unable to convert unstructured object to /v1, Kind=Pod:
      quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''

- what: null in an apply configuration
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: null}}"}}]}]
  see: [/spec/replicas]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.replicas: expected numeric (int or float), got structpb.NullValue'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.replicas: expected numeric (int or float), got structpb.NullValue'

- what: null for a boolean in an apply configuration
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{paused: null}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.paused: expected boolean, got &{NULL_VALUE}'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.paused: expected boolean, got &{NULL_VALUE}'

- what: null for a map in an apply configuration
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{strategy: null}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.strategy: expected map, got &{NULL_VALUE}'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.strategy: expected map, got &{NULL_VALUE}'

- what: null for a list in an apply configuration
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: null}}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.template.spec.containers: expected list, got &{NULL_VALUE}'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.template.spec.containers: expected list, got &{NULL_VALUE}'

- what: null for a text in an apply configuration
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{metadata: Object.metadata{labels: {'a': null}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .metadata.labels.a: expected string, got &value.valueUnstructured{Value:0}'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .metadata.labels.a: expected string, got &value.valueUnstructured{Value:0}'

- what: null for a number or text in an apply configuration
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{strategy: Object.spec.strategy{rollingUpdate: Object.spec.strategy.rollingUpdate{maxSurge: null}}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.strategy.rollingUpdate.maxSurge: expected map, got &{NULL_VALUE}'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.strategy.rollingUpdate.maxSurge: expected map, got &{NULL_VALUE}'

- what: wrong name of a type
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.metadata{replicas: 3}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.metadata",
      expected "Object.spec", which matches field name path from root Object type'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.metadata",
      expected "Object.spec", which matches field name path from root Object type'

- what: wrong names of types in a list
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: [
          Object.spec.containers{name: 'one'}]}}}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.spec.containers",
      expected "Object.spec.template.spec.containers", which matches field name path from root Object type'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.spec.containers",
      expected "Object.spec.template.spec.containers", which matches field name path from root Object type'

- what: expression of an apply configuration that fails
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.none}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''Object{spec: Object.spec{replicas:
      object.spec.none}}'' resulted in error: no such key: none'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''Object{spec: Object.spec{replicas: object.spec.none}}''
      resulted in error: no such key: none'

- what: optional field that is absent
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{?replicas: object.spec.?none, ?minReadySeconds: optional.of(5)}}"}}]}]
  see: [/spec/replicas, /spec/minReadySeconds]
  answer:
    code: 201
    values:
      /spec/replicas: 1
      /spec/minReadySeconds: 5

- what: apply configuration without fields
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 1

- what: name in an apply configuration
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{metadata: Object.metadata{name: 'other'}}"}}]}]
  see: [/metadata/name]
  answer:
    code: 201
    values:
      /metadata/name: other

- what: name of a changed object in an apply configuration
  given: [*created]
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{metadata: Object.metadata{name: 'other'}}"}}]}]
  send: PUT /apis/apps/v1/namespaces/$ns/deployments/it
  body: *deployment
  answer:
    code: 422
    reason: Invalid
    message: 'Deployment.apps "other" is invalid: metadata.name: Invalid value: "other": field is immutable'
    causes:
    - 'Invalid value: "other": field is immutable'
    - 'Invalid value: "other": field is immutable'

- what: JSON patch with each operation
  mutating:
  - mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: 'test', path: '/spec/replicas', value: 1},
          JSONPatch{op: 'replace', path: '/spec/replicas', value: object.spec.replicas + 4},
          JSONPatch{op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey('example.com/a'), value: 'b'},
          JSONPatch{op: 'copy', from: '/metadata/labels/team', path: '/metadata/labels/copy'},
          JSONPatch{op: 'move', from: '/metadata/labels/team', path: '/metadata/labels/moved'},
          JSONPatch{op: 'remove', path: '/spec/template/spec/containers/0/args'},
          JSONPatch{op: 'add', path: '/spec/template/spec/containers/-', value: Object.spec.template.spec.containers{name: 'three', image: 'three'}}]
  see: [/spec/replicas, /metadata/labels, /spec/template/spec/containers/0/args, /spec/template/spec/containers/2/name]
  answer:
    code: 201
    values:
      /spec/replicas: 5
      /metadata/labels:
        copy: blue
        example.com/a: b
        moved: blue
      /spec/template/spec/containers/0/args: null
      /spec/template/spec/containers/2/name: three

- what: values in a JSON patch
  mutating:
  - matchConstraints: *maps
    mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: 'add', path: '/data', value: {'a': string(1.5), 'b': 'x'}},
          JSONPatch{op: 'add', path: '/immutable', value: true},
          JSONPatch{op: 'add', path: '/metadata/finalizers', value: ['example.com/one', 'example.com/two']},
          JSONPatch{op: 'add', path: '/binaryData', value: {'c': b'abc'}}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it}}
  see: [/data, /immutable, /metadata/finalizers, /binaryData]
  answer:
    code: 201
    values:
      /data:
        a: '1.5'
        b: x
      /immutable: true
      /metadata/finalizers:
      - example.com/one
      - example.com/two
      /binaryData:
        c: YWJj

- what: numbers in a JSON patch
  mutating:
  - mutations:
    - patchType: JSONPatch
      jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: 3.0}, JSONPatch{op: 'add', path: '/spec/minReadySeconds', value: 5u}, JSONPatch{op: 'add', path: '/spec/paused', value: null}]"}
  see: [/spec/replicas, /spec/minReadySeconds, /spec/paused]
  answer:
    code: 201
    values:
      /spec/replicas: 3
      /spec/minReadySeconds: 5
      /spec/paused: null

- what: large number in a JSON patch
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: 9007199254740993}]"}}]}]
  answer:
    code: 500
    reason: InternalError
    message: 'Internal error occurred: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas
      of type int32'
    causes:
    - 'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'

- what: time in a JSON patch
  mutating:
  - matchConstraints: *maps
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/data', value: {'t': timestamp('2020-01-02T03:04:05.5Z')}}, JSONPatch{op: 'add', path: '/data/d', value: duration('1h1m')}]"}}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it}}
  see: [/data]
  answer:
    code: 201
    values:
      /data:
        d: 3660s
        t: '2020-01-02T03:04:05.5Z'

- what: test that fails
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: 4}, JSONPatch{op: 'test', path: '/spec/replicas', value: 5}]"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 1

- what: path that does not exist
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations/a', value: 'b'}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: add operation does not apply:
      doc is missing path: "/metadata/annotations/a": missing value'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: add operation does not apply: doc is
      missing path: "/metadata/annotations/a": missing value'

- what: path that cannot be removed
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/metadata/annotations'}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: error in remove for path: ''/metadata/annotations'':
      Unable to remove nonexistent key: annotations: missing value'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: error in remove for path: ''/metadata/annotations'':
      Unable to remove nonexistent key: annotations: missing value'

- what: replaced path that does not exist
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/metadata/labels/none', value: 'a'}]"}}]}]
  answer:
    code: 201

- what: index that does not exist
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/template/spec/containers/7/image', value: 'a'}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: replace operation does not apply:
      doc is missing path: /spec/template/spec/containers/7/image: missing value'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: replace operation does not apply: doc
      is missing path: /spec/template/spec/containers/7/image: missing value'

- what: path that does not exist, with failures ignored
  mutating: [{failurePolicy: Ignore, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations/a', value: 'b'}]"}}]}]
  see: [/metadata/annotations]
  answer:
    code: 201
    values:
      /metadata/annotations: null

- what: operation that does not exist
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'none', path: '/spec/replicas'}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: Unexpected kind: none'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: Unexpected kind: none'

- what: JSON patch that adds an unknown field
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/none', value: 1}]"}}]}]
  answer:
    code: 500
    reason: InternalError
    message: 'Internal error occurred: strict decoding error: unknown field "spec.none"'
    causes:
    - 'strict decoding error: unknown field "spec.none"'

- what: JSON patch that adds an unknown field, with failures ignored
  mutating: [{failurePolicy: Ignore, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/none', value: 1}]"}}]}]
  answer:
    code: 500
    reason: InternalError
    message: 'Internal error occurred: strict decoding error: unknown field "spec.none"'
    causes:
    - 'strict decoding error: unknown field "spec.none"'

- what: JSON patch with a value of a wrong type
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: 'three'}]"}}]}]
  answer:
    code: 500
    reason: InternalError
    message: 'Internal error occurred: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas
      of type int32'
    causes:
    - 'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'

- what: JSON patch with a wrong name of a type
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/template/spec/securityContext', value: Object.spec{runAsUser: Object.spec.none{a: 1}}}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.spec.none",
      expected "Object.spec.runAsUser", which matches field name path from root Object type'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: type mismatch: unexpected type name "Object.spec.none",
      expected "Object.spec.runAsUser", which matches field name path from root Object type'

- what: JSON patch without operations
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "object.spec.replicas == 1 ? [] : [JSONPatch{op: 'remove', path: '/spec'}]"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 1

- what: expression of a JSON patch that fails
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: object.none, value: 1}]"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''[JSONPatch{op: ''add'', path:
      object.none, value: 1}]'' resulted in error: no such key: none'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''[JSONPatch{op: ''add'', path: object.none,
      value: 1}]'' resulted in error: no such key: none'

- what: result that is invalid
  mutating: [{mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: -1}]"}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'Deployment.apps "it" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to
      0'
    causes:
    - 'Invalid value: -1: must be greater than or equal to 0'

- what: mutations that follow each other
  mutating:
  - variables: [{name: seen, expression: "object.spec.replicas"}]
    mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: variables.seen + 1}}"}}
    - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/replicas', value: variables.seen * 10}]"}}
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 20

- what: mutations of which the first fails, with failures ignored
  mutating:
  - failurePolicy: Ignore
    mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{none: 1}}"}}
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 4}}"}}
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 4

- what: mutations of which both fail
  mutating:
  - mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{none: 1}}"}}
    - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/spec/none'}]"}}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .spec.none: field not declared in schema'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .spec.none: field not declared in schema'
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: JSON Patch: error in remove for path: ''/spec/none'':
      Unable to remove nonexistent key: none: missing value'

- what: growing value that is not evaluated again
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 2

- what: growing value that is evaluated again
  mutating: [{reinvocationPolicy: IfNeeded, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 3

- what: growing value that is evaluated again after several mutations
  mutating:
  - reinvocationPolicy: IfNeeded
    mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas * 2}}"}}
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 10

- what: two bindings of a growing value
  mutating:
  - mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}]
    bindings: [{}, {}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 3

- what: two bindings of a growing value that is evaluated again
  mutating:
  - reinvocationPolicy: IfNeeded
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}]
    bindings: [{}, {}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 5

- what: condition that only the first evaluation meets
  mutating:
  - reinvocationPolicy: IfNeeded
    matchConditions: [{name: few, expression: object.spec.replicas < 2}]
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 1}}"}}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 2

- what: condition of a mutation that does not hold
  mutating: [{matchConditions: [{name: a, expression: "false"}], mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 4}}"}}]}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 1

- what: condition of a mutation that fails
  mutating: [{matchConditions: [{name: a, expression: object.none == 1}], mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 4}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.none == 1'' resulted in
      error: no such key: none'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''object.none == 1'' resulted in error:
      no such key: none'

- what: validation after a mutation
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 7}}"}}]}]
  validating: [{validations: [{expression: object.spec.replicas < 5, messageExpression: "string(object.spec.replicas)"}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'deployments.apps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: 7'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: 7'

- what: mutation of a Scale
  given: [*created]
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments/scale]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: object.spec.replicas + 2}}"}}]
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 3}}
  see: [/spec/replicas]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: no corresponding type for autoscaling/v1, Kind=Scale'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: no corresponding type for autoscaling/v1, Kind=Scale'

- what: mutation of a status
  given: [*created]
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments/status]}]}
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/status/replicas', value: 9}, JSONPatch{op: 'replace', path: '/spec/replicas', value: 9}]"}}]
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {replicas: 1}}
  see: [/status/replicas, /spec/replicas]
  answer:
    code: 200
    values:
      /status/replicas: 9
      /spec/replicas: 1

- what: mutation in another version
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: [CREATE], resources: [horizontalpodautoscalers]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{targetCPUUtilizationPercentage: 40}}"}}]
  send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers
  body: {metadata: {name: it}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: it}}}
  see: [/apiVersion, /spec/metrics, /spec/maxReplicas]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: converting (v1.HorizontalPodAutoscaler) to
      (v2.HorizontalPodAutoscaler): unknown conversion'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: converting (v1.HorizontalPodAutoscaler) to (v2.HorizontalPodAutoscaler):
      unknown conversion'

- what: mutation of the options of exec
  given: [{send: POST /api/v1/namespaces/$ns/pods, body: {metadata: {name: it}, spec: {containers: [{name: one, image: one}]}}}]
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: [pods/exec]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{stdin: false}"}}]
  send: POST /api/v1/namespaces/$ns/pods/it/exec?command=sh&stdin=true
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: no corresponding type for /v1, Kind=PodExecOptions'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: no corresponding type for /v1, Kind=PodExecOptions'

- what: mutation of a Namespace
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [namespaces]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'a': 'b'}}}"}}]
  send: POST /api/v1/namespaces?dryRun=All
  body: {metadata: {name: $ns-other}}
  see: [/metadata/labels/a]
  answer:
    code: 201
    values:
      /metadata/labels/a: b

- what: mutation of a server-side apply
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 7}}"}}]}]
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: it}, spec: {selector: {matchLabels: {app: it}}, template: {metadata: {labels: {app: it}}, spec: {containers: [{name: one, image: one}]}}}}
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 7

- what: binding of a mutation for other objects
  mutating:
  - mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 7}}"}}]
    bindings: [{matchResources: {objectSelector: {matchLabels: {team: red}}}}]
  see: [/spec/replicas]
  answer:
    code: 201
    values:
      /spec/replicas: 1

- what: mutation that costs too much
  mutating: [{mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{paused: lists.range(1000000).all(i, i >= 0)}}"}}]}]
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''Object{spec: Object.spec{paused:
      lists.range(1000000).all(i, i >= 0)}}'' resulted in error: operation cancelled: actual cost limit exceeded'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''Object{spec: Object.spec{paused: lists.range(1000000).all(i,
      i >= 0)}}'' resulted in error: operation cancelled: actual cost limit exceeded'

- what: the namespace, the request and permissions in a mutation
  mutating:
  - mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{metadata: Object.metadata{labels: {'namespace': namespaceObject.metadata.name, 'operation': request.operation,
          'may': string(authorizer.requestResource.check('delete').allowed())}}}
  see: [/metadata/labels/namespace, /metadata/labels/operation, /metadata/labels/may]
  answer:
    code: 201
    values:
      /metadata/labels/namespace: $ns
      /metadata/labels/operation: CREATE
      /metadata/labels/may: 'true'
