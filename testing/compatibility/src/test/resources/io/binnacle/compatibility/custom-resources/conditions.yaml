# Conditions, accepted names, stored versions and deletion of CustomResourceDefinitions.
base:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'widgets.{group}'}
  spec:
    group: '{group}'
    scope: Namespaced
    names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList, shortNames: [wd], categories: [tools]}
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
rows:
- what: Established and NamesAccepted of a new definition
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  until: {/status/conditions/Established/status: 'True'}
  status: 200
  values: {/status/acceptedNames: {categories: [tools], kind: Widget, listKind: WidgetList, plural: widgets,
    shortNames: [wd], singular: widget}, /status/conditions/Established: {lastTransitionTime: $any, message: the
    initial names have been accepted, reason: InitialNamesAccepted, status: 'True', type: Established},
    /status/conditions/NamesAccepted: {lastTransitionTime: $any, message: no conflicts found, reason: NoConflicts,
    status: 'True', type: NamesAccepted}, /status/storedVersions: [v1]}
- what: KubernetesAPIApprovalPolicyConformant is false with an unapproved annotation
  given:
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change:
      /metadata/name: 'widgets.{group}.k8s.io'
      /metadata/annotations: {api-approved.kubernetes.io: 'unapproved, experimental-only'}
      /spec/group: '{group}.k8s.io'
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}.k8s.io
  until: {/status/conditions/Established/status: 'True', /status/conditions/KubernetesAPIApprovalPolicyConformant/type: KubernetesAPIApprovalPolicyConformant}
  status: 200
  values: {/status/conditions/Established: {lastTransitionTime: $any, message: the initial names have been accepted,
    reason: InitialNamesAccepted, status: 'True', type: Established},
    /status/conditions/KubernetesAPIApprovalPolicyConformant: {lastTransitionTime: $any, message: 'not approved:
    "unapproved, experimental-only"', reason: UnapprovedAnnotation, status: 'False', type:
    KubernetesAPIApprovalPolicyConformant}}
- what: KubernetesAPIApprovalPolicyConformant is true with a URL
  given:
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change:
      /metadata/name: 'widgets.{group}.k8s.io'
      /metadata/annotations: {api-approved.kubernetes.io: 'https://github.com/kubernetes/kubernetes/pull/1111'}
      /spec/group: '{group}.k8s.io'
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}.k8s.io
  until: {/status/conditions/Established/status: 'True', /status/conditions/KubernetesAPIApprovalPolicyConformant/type: KubernetesAPIApprovalPolicyConformant}
  status: 200
  values: {/status/conditions/Established: {lastTransitionTime: $any, message: the initial names have been accepted,
    reason: InitialNamesAccepted, status: 'True', type: Established},
    /status/conditions/KubernetesAPIApprovalPolicyConformant: {lastTransitionTime: $any, message: 'approved in
    https://github.com/kubernetes/kubernetes/pull/1111', reason: ApprovedAnnotation, status: 'True', type:
    KubernetesAPIApprovalPolicyConformant}}
- what: Kind conflict
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Widget, listKind: GadgetList}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: '', listKind: GadgetList, plural: gadgets}, /status/conditions/Established:
    {lastTransitionTime: $any, message: not all names are accepted, reason: NotAccepted, status: 'False', type:
    Established}, /status/conditions/NamesAccepted: {lastTransitionTime: $any, message: '"Widget" is already in use',
    reason: KindConflict, status: 'False', type: NamesAccepted}, /status/storedVersions: [v1]}
- what: List kind conflict
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Gadget, listKind: WidgetList}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: Gadget, plural: gadgets, singular: gadget}, /status/conditions/Established:
    {lastTransitionTime: $any, message: not all names are accepted, reason: NotAccepted, status: 'False', type:
    Established}, /status/conditions/NamesAccepted: {lastTransitionTime: $any, message: '"WidgetList" is already in
    use', reason: ListKindConflict, status: 'False', type: NamesAccepted}, /status/storedVersions: [v1]}
- what: Singular name conflict
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, singular: widget, kind: Gadget}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: Gadget, listKind: GadgetList, plural: gadgets},
    /status/conditions/Established: {lastTransitionTime: $any, message: not all names are accepted, reason:
    NotAccepted, status: 'False', type: Established}, /status/conditions/NamesAccepted: {lastTransitionTime: $any,
    message: '"widget" is already in use', reason: SingularConflict, status: 'False', type: NamesAccepted},
    /status/storedVersions: [v1]}
- what: Short name conflicts with a short name and a plural
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Gadget, shortNames: [gd, wd, widgets]}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: Gadget, listKind: GadgetList, plural: gadgets, singular: gadget},
    /status/conditions/Established: {lastTransitionTime: $any, message: not all names are accepted, reason:
    NotAccepted, status: 'False', type: Established}, /status/conditions/NamesAccepted: {lastTransitionTime: $any,
    message: '["wd" is already in use, "widgets" is already in use]', reason: ShortNamesConflict, status: 'False',
    type: NamesAccepted}, /status/storedVersions: [v1]}
- what: Plural conflicts with a short name
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'wd.{group}', /spec/names: {plural: wd, kind: Wd}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/wd.{group}
  until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: Wd, listKind: WdList, plural: ''}, /status/conditions/Established:
    {lastTransitionTime: $any, message: not all names are accepted, reason: NotAccepted, status: 'False', type:
    Established}, /status/conditions/NamesAccepted: {lastTransitionTime: $any, message: '"wd" is already in use',
    reason: SingularConflict, status: 'False', type: NamesAccepted}, /status/storedVersions: [v1]}
- what: A definition with a conflict is not served
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Widget}}
  - {send: 'GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}', until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}}
  send: GET /apis/{group}/v1/gadgets
  status: 404
  text: "404 page not found\n"
- what: A conflict ends when the other definition is deleted
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Widget}}
  - {send: 'GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}', until: {/status/conditions/NamesAccepted/status: 'False', /status/conditions/Established/status: 'False'}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/Established/status: 'True'}
  status: 200
  values: {/status/acceptedNames: {kind: Widget, listKind: WidgetList, plural: gadgets, singular: widget},
    /status/conditions/Established: {lastTransitionTime: $any, message: the initial names have been accepted, reason:
    InitialNamesAccepted, status: 'True', type: Established}, /status/conditions/NamesAccepted: {lastTransitionTime:
    $any, message: no conflicts found, reason: NoConflicts, status: 'True', type: NamesAccepted},
    /status/storedVersions: [v1]}
- what: An established definition with a new conflict stays established and keeps its accepted names
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change: {/metadata/name: 'gadgets.{group}', /spec/names: {plural: gadgets, kind: Gadget}}
  - {send: 'GET /apis/{group}/v1/gadgets', until: {status: 200}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {names: {singular: widget, shortNames: [gd]}}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgets.{group}
  until: {/status/conditions/NamesAccepted/status: 'False'}
  status: 200
  values: {/status/acceptedNames: {kind: Gadget, listKind: GadgetList, plural: gadgets, shortNames: [gd], singular:
    gadget}, /status/conditions/Established: {lastTransitionTime: $any, message: the initial names have been accepted,
    reason: InitialNamesAccepted, status: 'True', type: Established}, /status/conditions/NamesAccepted:
    {lastTransitionTime: $any, message: '"widget" is already in use', reason: SingularConflict, status: 'False', type:
    NamesAccepted}, /status/storedVersions: [v1]}
- what: Accepted names follow changed short names
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/merge-patch+json}
    body: {spec: {names: {shortNames: [wi, wg]}}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  until: {/status/acceptedNames/shortNames/#: 2}
  status: 200
  values: {/status/acceptedNames: {categories: [tools], kind: Widget, listKind: WidgetList, plural: widgets,
    shortNames: [wi, wg], singular: widget}}
- what: A new storage version is added to status.storedVersions
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  with: {Content-Type: application/json-patch+json}
  body:
  - {op: replace, path: /spec/versions/0/storage, value: false}
  - op: add
    path: /spec/versions/-
    value: {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  status: 200
  values: {/status/storedVersions: [v1, v2]}
- what: Remove an old version from status.storedVersions
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    with: {Content-Type: application/json-patch+json}
    body:
    - {op: replace, path: /spec/versions/0/storage, value: false}
    - op: add
      path: /spec/versions/-
      value: {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {storedVersions: [v2]}}
  status: 200
  values: {/status/storedVersions: [v2]}
- what: status.storedVersions may have versions that do not exist
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {storedVersions: [v1, v0]}}
  status: 200
  values: {/status/storedVersions: [v1, v0]}
- what: A version with served false is not served
  given:
  - send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    change:
      /spec/versions/-: {name: v2, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  send: GET /apis/{group}/v2/widgets
  status: 404
  text: "404 page not found\n"

# ---- deletion

- what: Delete a definition
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  send: DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  status: 200
  values: {/kind: CustomResourceDefinition, /metadata/deletionGracePeriodSeconds: $none, /metadata/deletionTimestamp:
    $any, /metadata/finalizers: [customresourcecleanup.apiextensions.k8s.io], /status/conditions/Terminating:
    {lastTransitionTime: $any, message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will
    begin soon', reason: InstanceDeletionPending, status: 'True', type: Terminating}}
- what: Terminating while an object has a finalizer
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a, finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  until: {/status/conditions/Terminating/reason: InstanceDeletionInProgress,
    /status/conditions/Established/reason: InitialNamesAccepted}
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 200
  values: {/metadata/finalizers: [customresourcecleanup.apiextensions.k8s.io], /status/conditions/Established:
    {lastTransitionTime: $any, message: the initial names have been accepted, reason: InitialNamesAccepted, status:
    'True', type: Established}, /status/conditions/Terminating: {lastTransitionTime: $any, message: CustomResource
    deletion is in progress, reason: InstanceDeletionInProgress, status: 'True', type: Terminating}}
- what: Objects cannot be created while the definition is terminating
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a, finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  - send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
    until: {/status/conditions/Terminating/reason: InstanceDeletionInProgress}
  send: POST /apis/{group}/v1/namespaces/{ns}/widgets
  body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: b}}
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 403
  response: {apiVersion: v1, code: 403, details: {group: '{group}', kind: widgets, name: b}, kind: Status, message:
    'widgets.{group} "b" is forbidden: create not allowed while custom resource definition is terminating', metadata:
    {}, reason: Forbidden, status: Failure}
- what: Objects can be read while the definition is terminating
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a, finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  send: GET /apis/{group}/v1/namespaces/{ns}/widgets/a
  until: {/metadata/deletionGracePeriodSeconds: 0}
  after:
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  status: 200
  response: {apiVersion: '{group}/v1', kind: Widget, metadata: {creationTimestamp: $any, deletionGracePeriodSeconds:
    0, deletionTimestamp: $any, finalizers: [example.com/wait], generation: 2, name: a, namespace: '{ns}',
    resourceVersion: $any, uid: $any}}
- what: The definition is deleted after the last object's finalizer
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a, finalizers: [example.com/wait]}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  - {send: 'GET /apis/{group}/v1/namespaces/{ns}/widgets/a', until: {/metadata/deletionGracePeriodSeconds: 0}}
  - send: PATCH /apis/{group}/v1/namespaces/{ns}/widgets/a
    with: {Content-Type: application/merge-patch+json}
    body: {metadata: {finalizers: null}}
  send: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}
  until: {status: 404}
  status: 404
  response: {apiVersion: v1, code: 404, details: {group: apiextensions.k8s.io, kind: customresourcedefinitions, name:
    'widgets.{group}'}, kind: Status, message: 'customresourcedefinitions.apiextensions.k8s.io "widgets.{group}" not
    found', metadata: {}, reason: NotFound, status: Failure}
- what: A deleted definition is no longer served
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  send: GET /apis/{group}/v1/widgets
  until: {status: 404}
  status: 404
  text: "404 page not found\n"
- what: Objects are not restored when a definition is created again
  given:
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  - {send: 'GET /apis/{group}/v1/widgets', until: {status: 200}}
  - send: POST /apis/{group}/v1/namespaces/{ns}/widgets
    body: {apiVersion: '{group}/v1', kind: Widget, metadata: {name: a}}
  - {send: 'DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}'}
  - {send: 'GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{group}', until: {status: 404}}
  - {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, change: {}}
  send: GET /apis/{group}/v1/widgets
  until: {status: 200}
  status: 200
  response: {apiVersion: '{group}/v1', items: [], kind: WidgetList, metadata: {continue: '', resourceVersion: $any}}
