# Which requests policies match. README.md explains the form.
usual:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
  send: POST /api/v1/namespaces/$ns/configmaps
  body: {metadata: {name: it, labels: {team: blue}}, data: {a: "1"}}

anchors:
- &told
  - expression: "false"
    messageExpression: >-
      request.operation + ' ' + request.resource.group + '/' + request.resource.version + ' ' +
      request.resource.resource + ' ' + request.kind.group + '/' + request.kind.version + ' ' + request.kind.kind +
      ' from ' + request.requestResource.group + '/' + request.requestResource.version + ' ' +
      request.requestKind.group + '/' + request.requestKind.version + ' ' + request.requestKind.kind + ' ' + request.?subResource.orValue('') +
      ' name ' + request.?name.orValue('') + ' namespace ' + request.?namespace.orValue('') +
      (object == null ? ' without object' : ' ' + object.apiVersion + ' ' + object.kind) +
      (oldObject == null ? ' without old' : ' old ' + oldObject.apiVersion + ' ' + oldObject.kind)
- &map {send: POST /api/v1/namespaces/$ns/configmaps, body: {metadata: {name: it}, data: {a: "1"}}}
- &deployment
  send: POST /apis/apps/v1/namespaces/$ns/deployments
  body:
    metadata: {name: it}
    spec:
      selector: {matchLabels: {app: it}}
      template: {metadata: {labels: {app: it}}, spec: {containers: [{name: one, image: one}]}}
- &pod
  send: POST /api/v1/namespaces/$ns/pods
  body: {metadata: {name: it}, spec: {containers: [{name: one, image: one}]}}
- &scaler
  metadata: {name: it}
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: it}}

cases:
- what: creation
  validating: [{validations: *told}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE /v1 configmaps /v1 ConfigMap from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 configmaps /v1 ConfigMap
      from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap without old'

- what: update
  given: [*map]
  validating: [{validations: *told}]
  send: PUT /api/v1/namespaces/$ns/configmaps/it
  body: {metadata: {name: it}, data: {a: "2"}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      UPDATE /v1 configmaps /v1 ConfigMap from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap old v1 ConfigMap'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE /v1 configmaps /v1 ConfigMap
      from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap old v1 ConfigMap'

- what: old and new value on update
  given: [*map]
  validating: [{validations: [{expression: object.data.a == oldObject.data.a, messageExpression: "'from ' + oldObject.data.a + ' to ' + object.data.a"}]}]
  send: PATCH /api/v1/namespaces/$ns/configmaps/it
  with: {Content-Type: application/merge-patch+json}
  body: {data: {a: "2"}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      from 1 to 2'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: from 1 to 2'

- what: server-side apply of a new object
  validating: [{validations: *told}]
  send: PATCH /api/v1/namespaces/$ns/configmaps/it?fieldManager=me
  with: {Content-Type: application/apply-patch+yaml}
  body: {apiVersion: v1, kind: ConfigMap, metadata: {name: it}, data: {a: "2"}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE /v1 configmaps /v1 ConfigMap from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 configmaps /v1 ConfigMap
      from /v1 /v1 ConfigMap  name it namespace $ns v1 ConfigMap without old'

- what: deletion
  given: [*map]
  validating: [{validations: *told}]
  send: DELETE /api/v1/namespaces/$ns/configmaps/it
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      DELETE /v1 configmaps /v1 ConfigMap from /v1 /v1 ConfigMap  name it namespace $ns without object old v1 ConfigMap'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: DELETE /v1 configmaps /v1 ConfigMap
      from /v1 /v1 ConfigMap  name it namespace $ns without object old v1 ConfigMap'

- what: options of a deletion
  given: [*map]
  validating: [{validations: [{expression: "false", messageExpression: "request.options.kind + ' ' + string(request.options.gracePeriodSeconds)"}]}]
  send: DELETE /api/v1/namespaces/$ns/configmaps/it?gracePeriodSeconds=5
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      DeleteOptions 5'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: DeleteOptions 5'

- what: deletion of a collection
  given: [*map]
  validating: [{validations: *told}]
  send: DELETE /api/v1/namespaces/$ns/configmaps
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "Unknown" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: DELETE /v1 configmaps /v1 ConfigMap from /v1 /v1 ConfigMap  name  namespace $ns without object old
      v1 ConfigMap'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: DELETE /v1 configmaps /v1 ConfigMap
      from /v1 /v1 ConfigMap  name  namespace $ns without object old v1 ConfigMap'

- what: deletion of an object that does not exist
  validating: [{validations: *told}]
  send: DELETE /api/v1/namespaces/$ns/configmaps/none
  answer:
    code: 404
    reason: NotFound
    message: configmaps "none" not found

- what: operation that no rule names
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE, DELETE], resources: [configmaps]}]}
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: wildcards for everything
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}]}
    validations: [{expression: "request.resource.resource != 'configmaps'"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: request.resource.resource != ''configmaps'''
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: request.resource.resource
      != ''configmaps'''

- what: resource without its subresources
  given: [*deployment]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]}
    validations: [{expression: "false"}]
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {replicas: 1}}
  answer:
    code: 200

- what: status
  given: [*deployment]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments/status]}]}
    validations: *told
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {replicas: 1}}
  answer:
    code: 422
    reason: Invalid
    message: 'deployments.apps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: UPDATE apps/v1 deployments apps/v1 Deployment from apps/v1 apps/v1 Deployment status name it namespace
      $ns apps/v1 Deployment old apps/v1 Deployment'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE apps/v1 deployments apps/v1
      Deployment from apps/v1 apps/v1 Deployment status name it namespace $ns apps/v1 Deployment old apps/v1 Deployment'

- what: scale
  given: [*deployment]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments/scale]}]}
    validations: *told
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 7}}
  answer:
    code: 422
    reason: Invalid
    message: 'deployments.apps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: UPDATE apps/v1 deployments autoscaling/v1 Scale from apps/v1 autoscaling/v1 Scale scale name it namespace
      $ns autoscaling/v1 Scale old autoscaling/v1 Scale'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE apps/v1 deployments autoscaling/v1
      Scale from apps/v1 autoscaling/v1 Scale scale name it namespace $ns autoscaling/v1 Scale old autoscaling/v1
      Scale'

- what: fields of a Scale
  given: [*deployment]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/scale"]}]}
    validations: [{expression: object.spec.replicas < 5, messageExpression: "string(oldObject.spec.replicas) + ' to ' + string(object.spec.replicas)"}]
  send: PATCH /apis/apps/v1/namespaces/$ns/deployments/it/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 7}}
  answer:
    code: 422
    reason: Invalid
    message: 'deployments.apps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: 1 to 7'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: 1 to 7'

- what: exec
  given: [*pod]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: [pods/exec]}]}
    validations: *told
  send: POST /api/v1/namespaces/$ns/pods/it/exec?command=sh&command=-c&stdin=true&container=one
  answer:
    code: 422
    reason: Invalid
    message: 'pods "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CONNECT /v1 pods /v1 PodExecOptions from /v1 /v1 PodExecOptions exec name it namespace $ns v1 PodExecOptions
      without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CONNECT /v1 pods /v1 PodExecOptions
      from /v1 /v1 PodExecOptions exec name it namespace $ns v1 PodExecOptions without old'

- what: options of exec
  given: [*pod]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: [pods/exec]}]}
    validations:
    - expression: "false"
      messageExpression: "object.command.join(' ') + ' ' + object.container + ' ' + string(object.stdin) + ' ' + string(has(object.tty)) + ' ' + string(has(request.options)) + string(request.options == null)"
  send: POST /api/v1/namespaces/$ns/pods/it/exec?command=sh&command=-c&stdin=true&container=one
  answer:
    code: 422
    reason: Invalid
    message: 'pods "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      sh -c one true false truetrue'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: sh -c one true false truetrue'

- what: eviction
  given: [*pod]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]}
    validations: *told
  send: POST /api/v1/namespaces/$ns/pods/it/eviction
  body: {apiVersion: policy/v1, kind: Eviction, metadata: {name: it}}
  answer:
    code: 422
    reason: Invalid
    message: 'pods "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE /v1 pods policy/v1 Eviction from /v1 policy/v1 Eviction eviction name it namespace $ns policy/v1 Eviction
      without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 pods policy/v1 Eviction
      from /v1 policy/v1 Eviction eviction name it namespace $ns policy/v1 Eviction without old'

- what: binding of a pod
  given: [*pod]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/binding]}]}
    validations: *told
  send: POST /api/v1/namespaces/$ns/pods/it/binding
  body: {metadata: {name: it}, target: {kind: Node, name: one}}
  answer:
    code: 422
    reason: Invalid
    message: 'pods "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE /v1 pods /v1 Binding from /v1 /v1 Binding binding name it namespace $ns v1 Binding without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 pods /v1 Binding from
      /v1 /v1 Binding binding name it namespace $ns v1 Binding without old'

- what: token of a service account
  given: [{send: POST /api/v1/namespaces/$ns/serviceaccounts, body: {metadata: {name: it}}}]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [serviceaccounts/token]}]}
    validations: *told
  send: POST /api/v1/namespaces/$ns/serviceaccounts/it/token
  body: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {audiences: [one]}}
  answer:
    code: 422
    reason: Invalid
    message: 'serviceaccounts "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: CREATE /v1 serviceaccounts authentication.k8s.io/v1 TokenRequest from /v1 authentication.k8s.io/v1
      TokenRequest token name it namespace $ns authentication.k8s.io/v1 TokenRequest without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 serviceaccounts authentication.k8s.io/v1
      TokenRequest from /v1 authentication.k8s.io/v1 TokenRequest token name it namespace $ns authentication.k8s.io/v1
      TokenRequest without old'

- what: access review, which no policy matches
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}
    validations: [{expression: "request.resource.group != 'authorization.k8s.io'"}]
  send: POST /apis/authorization.k8s.io/v1/namespaces/$ns/localsubjectaccessreviews
  body: {metadata: {namespace: $ns}, spec: {user: jane, resourceAttributes: {namespace: $ns, verb: get, resource: pods}}}
  answer:
    code: 201

- what: policy, which no policy matches
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [admissionregistration.k8s.io], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]}
    validations: [{expression: "request.operation == 'DELETE'"}]
  send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings?dryRun=All
  body: {metadata: {name: $ns-other}, spec: {policyName: none, validationActions: [Deny]}}
  answer:
    code: 201

- what: webhook configuration
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [admissionregistration.k8s.io], apiVersions: ["*"], operations: [CREATE], resources: ["*"]}]}
    validations: *told
  send: POST /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations?dryRun=All
  body: {metadata: {name: $ns-other}}
  answer:
    code: 422
    reason: Invalid
    message: 'validatingwebhookconfigurations.admissionregistration.k8s.io "$ns-other" is forbidden: ValidatingAdmissionPolicy
      ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE admissionregistration.k8s.io/v1 validatingwebhookconfigurations
      admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration from admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1
      ValidatingWebhookConfiguration  name $ns-other namespace  admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration
      without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE admissionregistration.k8s.io/v1
      validatingwebhookconfigurations admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration from admissionregistration.k8s.io/v1
      admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration  name $ns-other namespace  admissionregistration.k8s.io/v1
      ValidatingWebhookConfiguration without old'

- what: new Namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [namespaces]}]}
    validations: *told
  send: POST /api/v1/namespaces?dryRun=All
  body: {metadata: {name: $ns-other}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns-other" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: CREATE /v1 namespaces /v1 Namespace from /v1 /v1 Namespace  name $ns-other namespace $ns-other v1 Namespace
      without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE /v1 namespaces /v1 Namespace
      from /v1 /v1 Namespace  name $ns-other namespace $ns-other v1 Namespace without old'

- what: changed Namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [namespaces], scope: Cluster}]}
    validations: *told
  send: PATCH /api/v1/namespaces/$ns
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      UPDATE /v1 namespaces /v1 Namespace from /v1 /v1 Namespace  name $ns namespace $ns v1 Namespace old v1 Namespace'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE /v1 namespaces /v1 Namespace
      from /v1 /v1 Namespace  name $ns namespace $ns v1 Namespace old v1 Namespace'

- what: namespaceObject of a Namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [namespaces]}]}
    validations: [{expression: namespaceObject != null}]
  send: PATCH /api/v1/namespaces/$ns
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: namespaceObject != null'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: namespaceObject
      != null'

- what: namespace selector for a Namespace that gets the label
  validating:
  - matchConstraints:
      namespaceSelector: {matchLabels: {a: $ns}}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [namespaces]}]
    validations: [{expression: "false"}]
  send: PATCH /api/v1/namespaces/$ns
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: $ns}}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: deletion of a Namespace
  given: [{send: POST /api/v1/namespaces, body: {metadata: {name: $ns-other}}}]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [namespaces]}]}
    validations: *told
  send: DELETE /api/v1/namespaces/$ns-other
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns-other" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: DELETE /v1 namespaces /v1 Namespace from /v1 /v1 Namespace  name $ns-other namespace $ns-other without
      object old v1 Namespace'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: DELETE /v1 namespaces /v1 Namespace
      from /v1 /v1 Namespace  name $ns-other namespace $ns-other without object old v1 Namespace'

- what: finalizers of a Namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [namespaces/finalize]}]}
    validations: *told
  send: PUT /api/v1/namespaces/$ns/finalize
  body: {metadata: {name: $ns}, spec: {finalizers: [kubernetes]}}
  answer:
    code: 422
    reason: Invalid
    message: 'namespaces "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      UPDATE /v1 namespaces /v1 Namespace from /v1 /v1 Namespace finalize name $ns namespace $ns v1 Namespace old
      v1 Namespace'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE /v1 namespaces /v1 Namespace
      from /v1 /v1 Namespace finalize name $ns namespace $ns v1 Namespace old v1 Namespace'

- what: cluster-scoped object
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [clusterroles]}]}
    validations: *told
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All
  body: {metadata: {name: $ns}}
  answer:
    code: 422
    reason: Invalid
    message: 'clusterroles.rbac.authorization.k8s.io "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with
      binding ''$ns-0-0'' denied request: CREATE rbac.authorization.k8s.io/v1 clusterroles rbac.authorization.k8s.io/v1
      ClusterRole from rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1 ClusterRole  name $ns namespace  rbac.authorization.k8s.io/v1
      ClusterRole without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE rbac.authorization.k8s.io/v1
      clusterroles rbac.authorization.k8s.io/v1 ClusterRole from rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1
      ClusterRole  name $ns namespace  rbac.authorization.k8s.io/v1 ClusterRole without old'

- what: namespaceObject of a cluster-scoped object
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [clusterroles]}]}
    validations: [{expression: "namespaceObject.metadata.name == 'none'"}]
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All
  body: {metadata: {name: $ns}}
  answer:
    code: 422
    reason: Invalid
    message: 'clusterroles.rbac.authorization.k8s.io "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with
      binding ''$ns-0-0'' denied request: expression ''namespaceObject.metadata.name == ''none'''' resulted in error:
      no such key: metadata'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: expression ''namespaceObject.metadata.name
      == ''none'''' resulted in error: no such key: metadata'

- what: namespace selector for a cluster-scoped object
  validating:
  - matchConstraints:
      namespaceSelector: {matchLabels: {a: b}}
      resourceRules: [{apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [clusterroles]}]
    validations: [{expression: "false"}]
  send: POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All
  body: {metadata: {name: $ns}}
  answer:
    code: 422
    reason: Invalid
    message: 'clusterroles.rbac.authorization.k8s.io "$ns" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with
      binding ''$ns-0-0'' denied request: failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: rule for cluster-scoped resources and an object in a namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], scope: Cluster}]}
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: rule for namespaces and an object in a namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], scope: Namespaced}]}
    validations: [{expression: "false"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: rule for namespaces and a Namespace
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [namespaces], scope: Namespaced}]}
    validations: [{expression: "false"}]
  send: PATCH /api/v1/namespaces/$ns
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: b}}}
  answer:
    code: 200

- what: name that the rule has
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], resourceNames: [other, it]}]}
    validations: [{expression: "false"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: name that the rule does not have
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], resourceNames: [other]}]}
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: excluded name
  validating:
  - matchConstraints:
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
      excludeResourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], resourceNames: [it]}]
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: excluded operation
  validating:
  - matchConstraints:
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
      excludeResourceRules: [{apiGroups: [""], apiVersions: ["*"], operations: [UPDATE], resources: ["*"]}]
    validations: [{expression: "false"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: object selector that selects
  validating:
  - matchConstraints:
      objectSelector: {matchLabels: {team: blue}}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
    validations: [{expression: "false"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: object selector that does not select
  validating:
  - matchConstraints:
      objectSelector: {matchExpressions: [{key: team, operator: NotIn, values: [blue]}]}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: object selector that selects the old object only
  given: [{send: POST /api/v1/namespaces/$ns/configmaps, body: {metadata: {name: it, labels: {team: red}}}}]
  validating:
  - matchConstraints:
      objectSelector: {matchLabels: {team: red}}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
    validations: [{expression: "false"}]
  send: PUT /api/v1/namespaces/$ns/configmaps/it
  body: {metadata: {name: it}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: namespace selector that selects
  validating:
  - matchConstraints:
      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $ns}}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
    validations: [{expression: "false"}]
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      failed expression: false'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: false'

- what: namespace selector that does not select
  validating:
  - matchConstraints:
      namespaceSelector: {matchExpressions: [{key: environment, operator: Exists}]}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]
    validations: [{expression: "false"}]
  answer:
    code: 201

- what: binding for other objects
  validating:
  - validations: [{expression: "false"}]
    bindings: [{matchResources: {objectSelector: {matchLabels: {team: red}}}}]
  answer:
    code: 201

- what: binding for other operations
  validating:
  - validations: [{expression: "false"}]
    bindings: [{matchResources: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}]}}]
  answer:
    code: 201

- what: binding that excludes the object
  validating:
  - validations: [{expression: "false"}]
    bindings: [{matchResources: {excludeResourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps], resourceNames: [it]}]}}]
  answer:
    code: 201

- what: two bindings of which one matches
  validating:
  - validations: [{expression: "false", message: denied}]
    bindings:
    - {matchResources: {objectSelector: {matchLabels: {team: red}}}}
    - {matchResources: {objectSelector: {matchLabels: {team: blue}}}}
  answer:
    code: 422
    reason: Invalid
    message: 'configmaps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-1'' denied request:
      denied'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-1'' denied request: denied'

- what: rule for another version
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: ["*"], resources: [horizontalpodautoscalers]}]}
    validations: *told
  send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers
  body: *scaler
  answer:
    code: 422
    reason: Invalid
    message: 'horizontalpodautoscalers.autoscaling "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding
      ''$ns-0-0'' denied request: CREATE autoscaling/v1 horizontalpodautoscalers autoscaling/v1 HorizontalPodAutoscaler
      from autoscaling/v2 autoscaling/v2 HorizontalPodAutoscaler  name it namespace $ns autoscaling/v1 HorizontalPodAutoscaler
      without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE autoscaling/v1 horizontalpodautoscalers
      autoscaling/v1 HorizontalPodAutoscaler from autoscaling/v2 autoscaling/v2 HorizontalPodAutoscaler  name it namespace
      $ns autoscaling/v1 HorizontalPodAutoscaler without old'

- what: rule for another version that must match exactly
  validating:
  - matchConstraints:
      matchPolicy: Exact
      resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: ["*"], resources: [horizontalpodautoscalers]}]
    validations: *told
  send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers
  body: *scaler
  answer:
    code: 201

- what: fields of the version that the rule names
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: ["*"], resources: [horizontalpodautoscalers]}]}
    validations: [{expression: object.spec.targetCPUUtilizationPercentage < 50}]
  send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers
  body:
    metadata: {name: it}
    spec:
      maxReplicas: 3
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: it}
      metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]
  answer:
    code: 422
    reason: Invalid
    message: 'horizontalpodautoscalers.autoscaling "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding
      ''$ns-0-0'' denied request: failed expression: object.spec.targetCPUUtilizationPercentage < 50'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: failed expression: object.spec.targetCPUUtilizationPercentage
      < 50'

- what: rule for another group
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [events.k8s.io], apiVersions: [v1], operations: ["*"], resources: [events]}]}
    validations: *told
  send: POST /api/v1/namespaces/$ns/events
  body: {metadata: {name: it}, involvedObject: {namespace: $ns}, reason: one, type: Normal}
  answer:
    code: 422
    reason: Invalid
    message: 'events "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      CREATE events.k8s.io/v1 events events.k8s.io/v1 Event from /v1 /v1 Event  name it namespace $ns events.k8s.io/v1
      Event without old'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: CREATE events.k8s.io/v1 events
      events.k8s.io/v1 Event from /v1 /v1 Event  name it namespace $ns events.k8s.io/v1 Event without old'

- what: status of another version
  given: [{send: POST /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers, body: *scaler}]
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: ["*"], resources: ["horizontalpodautoscalers/status"]}]}
    validations: *told
  send: PATCH /apis/autoscaling/v2/namespaces/$ns/horizontalpodautoscalers/it/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {desiredReplicas: 2}}
  answer:
    code: 422
    reason: Invalid
    message: 'horizontalpodautoscalers.autoscaling "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding
      ''$ns-0-0'' denied request: UPDATE autoscaling/v1 horizontalpodautoscalers autoscaling/v1 HorizontalPodAutoscaler
      from autoscaling/v2 autoscaling/v2 HorizontalPodAutoscaler status name it namespace $ns autoscaling/v1 HorizontalPodAutoscaler
      old autoscaling/v1 HorizontalPodAutoscaler'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: UPDATE autoscaling/v1 horizontalpodautoscalers
      autoscaling/v1 HorizontalPodAutoscaler from autoscaling/v2 autoscaling/v2 HorizontalPodAutoscaler status name
      it namespace $ns autoscaling/v1 HorizontalPodAutoscaler old autoscaling/v1 HorizontalPodAutoscaler'

- what: defaults that the object gets
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: [deployments]}]}
    validations:
    - expression: "false"
      messageExpression: >-
        string(object.spec.replicas) + ' ' + object.spec.strategy.type + ' ' +
        object.spec.template.spec.containers[0].imagePullPolicy + ' ' + string(object.status.size()) + ' ' +
        string(has(object.spec.template.metadata.creationTimestamp)) + ' ' +
        string(has(object.spec.template.spec.containers[0].resources))
  send: POST /apis/apps/v1/namespaces/$ns/deployments
  body:
    metadata: {name: it}
    spec:
      selector: {matchLabels: {app: it}}
      template: {metadata: {labels: {app: it}}, spec: {containers: [{name: one, image: one}]}}
  answer:
    code: 422
    reason: Invalid
    message: 'deployments.apps "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied
      request: 1 RollingUpdate Always 0 false true'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: 1 RollingUpdate Always 0 false
      true'

- what: numbers, quantities and times
  validating:
  - matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods]}]}
    validations:
    - expression: "false"
      messageExpression: >-
        object.spec.containers[0].resources.limits.cpu + ' ' + string(type(object.spec.containers[0].ports[0].containerPort) == int) + ' ' +
        string(object.spec.containers[0].livenessProbe.httpGet.port) + ' ' + string(type(object.metadata.creationTimestamp) == string)
  send: POST /api/v1/namespaces/$ns/pods
  body:
    metadata: {name: it}
    spec:
      containers:
      - name: one
        image: one
        resources: {limits: {cpu: 1000m}}
        ports: [{containerPort: 80}]
        livenessProbe: {httpGet: {port: http, path: /}}
  answer:
    code: 422
    reason: Invalid
    message: 'pods "it" is forbidden: ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request:
      1 true http true'
    causes:
    - 'ValidatingAdmissionPolicy ''$ns-0'' with binding ''$ns-0-0'' denied request: 1 true http true'
