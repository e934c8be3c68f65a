# Parameters of policies, and policies for custom resources. README.md explains the form.
usual:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], resourceNames: [it]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it}, data: {a: "5"}}

definitions:
- metadata: {name: limits.policy.example.com}
  spec:
    group: policy.example.com
    names: {kind: Limit, plural: limits}
    scope: Namespaced
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: &limit
          type: object
          properties:
            most: {type: integer}
            names: {type: array, items: {type: string}}
            kept: {type: array, items: {type: string}, x-kubernetes-list-type: set}
            size: {type: number, default: 1.5}
            options: {type: object, additionalProperties: {type: string}}
      subresources: {status: {}}
    - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: *limit}}
- metadata: {name: clusterlimits.policy.example.com}
  spec:
    group: policy.example.com
    names: {kind: ClusterLimit, plural: clusterlimits}
    scope: Cluster
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: *limit}}]

anchors:
- &limits {apiVersion: policy.example.com/v1, kind: Limit}
- &few {send: POST /apis/policy.example.com/v1/namespaces/$ns/limits, body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: few, labels: {for: all}}, most: 3}}
- &more {send: POST /apis/policy.example.com/v1/namespaces/$ns/limits, body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: more, labels: {for: all}}, most: 4}}
- &cluster {send: POST /apis/policy.example.com/v1/clusterlimits, body: {apiVersion: policy.example.com/v1, kind: ClusterLimit, metadata: {name: $ns, labels: {for: $ns}}, most: 2}}
- &map {send: POST /api/v1/namespaces/$ns/configmaps, body: {metadata: {name: few, labels: {for: all}}, data: {most: "3"}}}
- &within [{expression: int(object.data.a) <= params.most, messageExpression: "'at most ' + string(params.most)"}]

cases:
- what: custom resource as parameter
  given: [*few]
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      at most 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: at most 3'

- what: ConfigMap as parameter
  given: [*map]
  validating:
  - paramKind: {apiVersion: v1, kind: ConfigMap}
    validations: [{expression: int(object.data.a) <= int(params.data.most), messageExpression: "params.apiVersion + ' ' + params.kind + ' ' + params.metadata.name"}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      v1 ConfigMap few'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: v1 ConfigMap few'

- what: parameters in another namespace
  given:
  - {send: POST /api/v1/namespaces, body: {metadata: {name: $ns-other}}}
  - {send: POST /api/v1/namespaces/$ns-other/configmaps, body: {metadata: {name: few}, data: {most: "3"}}}
  validating:
  - paramKind: {apiVersion: v1, kind: ConfigMap}
    validations: [{expression: int(object.data.a) <= int(params.data.most), messageExpression: "'' + params.metadata.namespace"}]
    bindings: [{paramRef: {name: few, namespace: $ns-other, parameterNotFoundAction: Deny}}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      $ns-other'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: $ns-other'

- what: cluster-scoped parameter
  given: [*cluster]
  validating: [{paramKind: {apiVersion: policy.example.com/v1, kind: ClusterLimit}, validations: *within, bindings: [{paramRef: {name: $ns, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      at most 2'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: at most 2'

- what: namespace of a cluster-scoped parameter
  given: [*cluster]
  validating: [{paramKind: {apiVersion: policy.example.com/v1, kind: ClusterLimit}, validations: *within, bindings: [{paramRef: {name: $ns, namespace: $ns, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed to configure binding: paramRef.namespace must not be provided for a cluster-scoped `paramKind`'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: paramRef.namespace
      must not be provided for a cluster-scoped `paramKind`'

- what: parameters in a namespace for a cluster-scoped object
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [clusterroles]}]}
    paramKind: *limits
    validations: [{expression: "false"}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All
  body: {metadata: {name: $ns}}
  answer:
    code: 422
    reason: Invalid
    message: 'clusterroles.rbac.authorization.k8s.io "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with
      binding ''$ns-0-0'' denied request: failed to configure binding: cannot use namespaced paramRef in policy binding
      that matches cluster-scoped resources'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: cannot
      use namespaced paramRef in policy binding that matches cluster-scoped resources'

- what: parameters in a named namespace for a cluster-scoped object
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [clusterroles]}]}
    paramKind: *limits
    validations: [{expression: params.most > 3}]
    bindings: [{paramRef: {name: few, namespace: $ns, parameterNotFoundAction: Deny}}]
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All
  body: {metadata: {name: $ns}}
  answer:
    code: 422
    reason: Invalid
    message: 'clusterroles.rbac.authorization.k8s.io "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with
      binding ''$ns-0-0'' denied request: failed expression: params.most > 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: params.most
      > 3'

- what: parameters of a changed Namespace
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [namespaces]}]}
    paramKind: *limits
    validations: [{expression: params.most > 3}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  send: PATCH /api/v1/namespaces/$ns
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: params.most > 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: params.most
      > 3'

- what: missing parameter that denies
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: no
      params found for policy binding with `Deny` parameterNotFoundAction'

- what: missing parameter that denies, with failures ignored
  validating: [{failurePolicy: Ignore, paramKind: *limits, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 201

- what: missing parameter that denies, with warnings only
  validating: [{paramKind: *limits, validations: *within, bindings: [{validationActions: [Warn], paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: no
      params found for policy binding with `Deny` parameterNotFoundAction'

- what: missing parameter that allows
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Allow}}]}]
  answer:
    code: 201

- what: several parameters of which one denies
  given: [*few, {send: POST /apis/policy.example.com/v1/namespaces/$ns/limits, body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: many, labels: {for: all}}, most: 30}}]
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {selector: {matchLabels: {for: all}}, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      at most 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: at most 3'

- what: several parameters that warn
  given: [*few, *more]
  validating: [{paramKind: *limits, validations: *within, bindings: [{validationActions: [Warn], paramRef: {selector: {}, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 201
    warnings:
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': at most 3'
    - 'Validation failed for ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'': at most 4'

- what: selector without parameters
  given: [*few]
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {selector: {matchLabels: {for: none}}, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: no
      params found for policy binding with `Deny` parameterNotFoundAction'

- what: selector without parameters that allows
  given: [*few]
  validating: [{paramKind: *limits, validations: *within, bindings: [{paramRef: {selector: {matchLabels: {for: none}}, parameterNotFoundAction: Allow}}]}]
  answer:
    code: 201

- what: binding without parameters
  validating: [{paramKind: *limits, validations: [{expression: params == null, message: there is one}, {expression: params != null, message: there is none}], bindings: [{}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      there is none'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: there is none'

- what: field of parameters that a binding does not have
  validating: [{paramKind: *limits, validations: *within, bindings: [{}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      expression ''int(object.data.a) <= params.most'' resulted in error: no such key: most'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''int(object.data.a)
      <= params.most'' resulted in error: no such key: most'

- what: parameters without a kind in the policy
  given: [*few]
  validating: [{validations: [{expression: "false"}], bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: kind that does not exist
  validating: [{paramKind: {apiVersion: none.example.com/v1, kind: None}, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' denied request: failed to configure
      policy: failed to find resource referenced by paramKind: ''none.example.com/v1, Kind=None'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' denied request: failed to configure policy: failed to find resource referenced
      by paramKind: ''none.example.com/v1, Kind=None'''

- what: kind that does not exist, with failures ignored
  validating: [{failurePolicy: Ignore, paramKind: {apiVersion: none.example.com/v1, kind: None}, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 201

- what: kind of the core group that does not exist
  validating: [{paramKind: {apiVersion: v1, kind: None}, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Allow}}]}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' denied request: failed to configure
      policy: failed to find resource referenced by paramKind: ''/v1, Kind=None'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' denied request: failed to configure policy: failed to find resource referenced
      by paramKind: ''/v1, Kind=None'''

- what: kind that does not exist, for an object that does not match
  validating: [{paramKind: {apiVersion: none.example.com/v1, kind: None}, validations: *within, bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: other}}
  answer:
    code: 201

- what: audit annotations of several parameters
  given: [*few, *more]
  validating: [{paramKind: *limits, auditAnnotations: [{key: most, valueExpression: string(params.most)}], bindings: [{paramRef: {selector: {}, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 201

- what: parameters in match conditions
  given: [*few]
  validating: [{paramKind: *limits, matchConditions: [{name: few, expression: params.most > 3}], validations: [{expression: "false"}], bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]}]
  answer:
    code: 201

- what: new custom resource
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    validations: [{expression: "false", messageExpression: "object.apiVersion + ' ' + object.kind + ' ' + string(object.most) + ' ' + string(object.size) + ' ' + string(has(object.names))"}]
  send: POST /apis/policy.example.com/v1/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: it}, most: 3}
  answer:
    code: 422
    reason: Invalid
    message: 'limits.policy.example.com "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0''
      denied request: policy.example.com/v1 Limit 3 1.5 false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: policy.example.com/v1 Limit 3
      1.5 false'

- what: custom resource in another version
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    validations: [{expression: "false", messageExpression: "object.apiVersion + ' ' + request.kind.version + ' ' + request.requestKind.version + ' ' + request.resource.version"}]
  send: POST /apis/policy.example.com/v2/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v2, kind: Limit, metadata: {name: it}, most: 3}
  answer:
    code: 422
    reason: Invalid
    message: 'limits.policy.example.com "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0''
      denied request: policy.example.com/v1 v1 v2 v1'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: policy.example.com/v1 v1 v2 v1'

- what: changed custom resource
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    validations: [{expression: object.most >= oldObject.most, message: a limit may only rise}]
  send: PATCH /apis/policy.example.com/v1/namespaces/$ns/limits/few
  with: {Content-Type: application/merge-patch+json}
  body: {most: 2}
  answer:
    code: 422
    reason: Invalid
    message: 'limits.policy.example.com "few" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0''
      denied request: a limit may only rise'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: a limit may only rise'

- what: status of a custom resource
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: ["*"], operations: ["*"], resources: [limits/status]}]}
    validations: [{expression: "false", messageExpression: "request.subResource + ' ' + object.kind"}]
  send: PATCH /apis/policy.example.com/v1/namespaces/$ns/limits/few/status
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  answer:
    code: 422
    reason: Invalid
    message: 'limits.policy.example.com "few" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0''
      denied request: status Limit'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: status Limit'

- what: deleted custom resource
  given: [*few]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: ["*"], operations: [DELETE], resources: [limits]}]}
    validations: [{expression: oldObject.most > 3}]
  send: DELETE /apis/policy.example.com/v1/namespaces/$ns/limits/few
  answer:
    code: 422
    reason: Invalid
    message: 'limits.policy.example.com "few" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0''
      denied request: failed expression: oldObject.most > 3'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: oldObject.most
      > 3'

- what: fields of a changed custom resource by a mutation
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{most: object.most + 1, kept: ['b', 'c'], options: {'x': 'z'}}"}}
    - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/names', value: ['one', 'two']}]"}}
  send: POST /apis/policy.example.com/v1/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: it}, most: 3, kept: [a, b], options: {a: b}}
  see: [/most, /kept, /options, /names, /size]
  answer:
    code: 201
    values:
      /most: 4
      /kept:
      - a
      - b
      - c
      /options:
        a: b
        x: z
      /names:
      - one
      - two
      /size: 1.5

- what: atomic list of a custom resource
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{names: ['b']}"}}]
  send: POST /apis/policy.example.com/v1/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: it}, names: [a]}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .names'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: invalid ApplyConfiguration:
      may not mutate atomic arrays, maps or structs: .names'

- what: unknown field of a custom resource by a JSON patch
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/none', value: 1}, JSONPatch{op: 'remove', path: '/size'}]"}}]
  send: POST /apis/policy.example.com/v1/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: it}, names: [a]}
  see: [/none, /size, /names]
  answer:
    code: 201
    values:
      /none: null
      /size: 1.5
      /names:
      - a

- what: value of a wrong type for a custom resource
  mutating:
  - matchConstraints: {resourceRules: [{apiGroups: [policy.example.com], apiVersions: [v1], operations: ["*"], resources: [limits]}]}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{most: 'three'}"}}]
  send: POST /apis/policy.example.com/v1/namespaces/$ns/limits
  body: {apiVersion: policy.example.com/v1, kind: Limit, metadata: {name: it}, names: [a]}
  answer:
    code: 403
    reason: Invalid
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch
      object to typed object: .most: expected numeric (int or float), got string'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: error applying patch: failed to convert patch object
      to typed object: .most: expected numeric (int or float), got string'

- what: parameters of a mutation
  given: [*few]
  mutating:
  - paramKind: *limits
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{data: {'most': string(params.most), 'kind': string(has(params.kind))}}"}}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  see: [/data]
  answer:
    code: 201
    values:
      /data:
        a: '5'
        kind: 'true'
        most: '3'

- what: ConfigMap as parameter of a mutation
  given: [*map]
  mutating:
  - paramKind: {apiVersion: v1, kind: ConfigMap}
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{data: {'most': '' + params.data.most, 'kind': string(has(params.kind))}}"}}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  see: [/data]
  answer:
    code: 201
    values:
      /data:
        a: '5'
        kind: 'false'
        most: '3'

- what: several parameters of a mutation
  given: [*few, *more]
  mutating:
  - paramKind: *limits
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{data: {params.metadata.name: string(params.most)}}"}}]
    bindings: [{paramRef: {selector: {}, parameterNotFoundAction: Deny}}]
  see: [/data]
  answer:
    code: 201
    values:
      /data:
        a: '5'
        few: '3'
        more: '4'

- what: missing parameter of a mutation that denies
  mutating:
  - paramKind: *limits
    mutations: &none [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
    bindings: [{paramRef: {name: few, parameterNotFoundAction: Deny}}]
  answer:
    code: 403
    reason: Forbidden
    message: 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: no params found
      for policy binding with `Deny` parameterNotFoundAction'
    causes:
    - 'policy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed to configure binding: no params found for
      policy binding with `Deny` parameterNotFoundAction'

- what: missing parameter of a mutation that allows
  mutating: [{paramKind: *limits, mutations: *none, bindings: [{paramRef: {name: few, parameterNotFoundAction: Allow}}]}]
  answer:
    code: 201

- what: missing kind of the parameters of a mutation
  mutating: [{paramKind: {apiVersion: none.example.com/v1, kind: None}, mutations: *none, bindings: [{paramRef: {name: few, parameterNotFoundAction: Allow}}]}]
  answer:
    code: 403
    reason: Forbidden
    message: 'policy "$ns-0" denied request: failed to configure policy: failed to find resource referenced by paramKind:
      ''none.example.com/v1, Kind=None'''
    causes:
    - 'policy "$ns-0" denied request: failed to configure policy: failed to find resource referenced by paramKind:
      ''none.example.com/v1, Kind=None'''
