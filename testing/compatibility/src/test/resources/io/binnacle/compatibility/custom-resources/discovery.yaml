# Discovery and OpenAPI. {reversed} is the API group from right to left, {title} is the group in names of operations.
definitions:
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: 'widgets.{group}'}
  spec:
    group: '{group}'
    scope: Namespaced
    names: {plural: widgets, singular: widget, kind: Widget, listKind: WidgetList, shortNames: [wd], categories: [all, tools]}
    versions:
    - name: v1beta1
      served: true
      storage: false
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: A widget is for tests
          required: [spec]
          properties:
            spec:
              type: object
              description: What is wanted
              required: [size]
              properties:
                size: {type: integer, format: int32, minimum: 1, description: How large it is}
                replicas: {type: integer, default: 1}
                color: {type: string, nullable: true, enum: [red, green]}
                port: {x-kubernetes-int-or-string: true}
                free: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: {type: string}}}
                set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
                embedded: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
                oneOf: {type: object, properties: {a: {type: string}}, oneOf: [{required: [a]}, {required: [b]}]}
                rule: {type: string, maxLength: 5, x-kubernetes-validations: [{rule: self != 'a'}]}
            status: {type: object, properties: {replicas: {type: integer}}}
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
      selectableFields: [{jsonPath: .spec.size}]
    - name: v0
      served: false
      storage: false
      schema: {openAPIV3Schema: {type: object}}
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
      schema: {openAPIV3Schema: {type: object}}
rows:
- what: API group
  send: GET /apis/{group}
  until: {/versions/#: 2}
  status: 200
  response: {apiVersion: v1, kind: APIGroup, name: '{group}', preferredVersion: {groupVersion: '{group}/v1', version:
    v1}, versions: [{groupVersion: '{group}/v1', version: v1}, {groupVersion: '{group}/v1beta1', version: v1beta1}]}
- what: API group in the list of groups
  send: GET /apis
  until: {'/groups/{group}/versions/#': 2}
  status: 200
  values: {'/groups/{group}': {name: '{group}', preferredVersion: {groupVersion: '{group}/v1', version: v1}, versions:
    [{groupVersion: '{group}/v1', version: v1}, {groupVersion: '{group}/v1beta1', version: v1beta1}]}}
- what: Resources of a version
  send: GET /apis/{group}/v1
  until: {/resources/#: 4}
  status: 200
  values: {/groupVersion: '{group}/v1', /resources/#: 4, /resources/widgets: {categories: [all, tools], kind: Widget,
    name: widgets, namespaced: true, shortNames: [wd], singularName: widget, storageVersionHash: $any, verbs: [delete,
    deletecollection, get, list, patch, create, update, watch]}, /resources/widgets~1scale: {group: autoscaling, kind:
    Scale, name: widgets/scale, namespaced: true, singularName: '', verbs: [get, patch, update], version: v1},
    /resources/widgets~1status: {kind: Widget, name: widgets/status, namespaced: true, singularName: '', verbs: [get,
    patch, update]}, /resources/worlds: {kind: World, name: worlds, namespaced: false, singularName: world,
    storageVersionHash: $any, verbs: [delete, deletecollection, get, list, patch, create, update, watch]}}
- what: Resources of another version
  send: GET /apis/{group}/v1beta1
  until: {/resources/#: 1}
  status: 200
  response: {apiVersion: v1, groupVersion: '{group}/v1beta1', kind: APIResourceList, resources: [{categories: [all,
    tools], kind: Widget, name: widgets, namespaced: true, shortNames: [wd], singularName: widget, storageVersionHash:
    $any, verbs: [delete, deletecollection, get, list, patch, create, update, watch]}]}
- what: Resources of a version that is not served
  send: GET /apis/{group}/v0
  status: 404
  text: "404 page not found\n"
- what: Aggregated discovery
  send: GET /apis
  with: {Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList}
  until: {'/items/{group}/versions/#': 2, '/items/{group}/versions/0/resources/#': 2}
  status: 200
  values: {'/items/{group}/versions/#': 2, '/items/{group}/versions/0/version': v1,
    '/items/{group}/versions/v1/resources/widgets': {categories: [all, tools], resource: widgets, responseKind:
    {group: '{group}', kind: Widget, version: v1}, scope: Namespaced, shortNames: [wd], singularResource: widget,
    subresources: [{responseKind: {group: '{group}', kind: Widget, version: v1}, subresource: status, verbs: [get,
    patch, update]}, {responseKind: {group: autoscaling, kind: Scale, version: v1}, subresource: scale, verbs: [get,
    patch, update]}], verbs: [delete, deletecollection, get, list, patch, create, update, watch]},
    '/items/{group}/versions/v1/resources/worlds': {resource: worlds, responseKind: {group: '{group}', kind: World,
    version: v1}, scope: Cluster, singularResource: world, verbs: [delete, deletecollection, get, list, patch, create,
    update, watch]}, '/items/{group}/versions/v1beta1': {freshness: Current, resources: [{categories: [all, tools],
    resource: widgets, responseKind: {group: '{group}', kind: Widget, version: v1beta1}, scope: Namespaced,
    shortNames: [wd], singularResource: widget, verbs: [delete, deletecollection, get, list, patch, create, update,
    watch]}], version: v1beta1}}
- what: Unknown API group
  send: GET /apis/nothing.{group}
  status: 404
  text: "404 page not found\n"
- what: OpenAPI v3 index
  send: GET /openapi/v3
  until: {'/paths/apis~1{group}~1v1/#': 1}
  status: 200
  values: {'/paths/apis~1{group}~1v0': $none, '/paths/apis~1{group}~1v1/#': 1, '/paths/apis~1{group}~1v1beta1/#': 1}
- what: OpenAPI v3 schema
  send: GET /openapi/v3/apis/{group}/v1
  until: {'/components/schemas/{reversed}.v1.Widget/type': object}
  status: 200
  values: {'/components/schemas/{reversed}.v1.Widget': {description: A widget is for tests, properties: {apiVersion:
    {description: 'APIVersion defines the versioned schema of this representation of an object. Servers should convert
    recognized schemas to the latest internal value, and may reject unrecognized values. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources', type: string},
    kind: {description: 'Kind is a string value representing the REST resource this object represents. Servers may
    infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds', type: string},
    metadata: {allOf: [{$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'}], description:
    'Standard object''s metadata. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'}, spec:
    {description: What is wanted, properties: {color: {enum: [red, green], nullable: true, type: string}, embedded:
    {properties: {apiVersion: {description: 'apiVersion defines the versioned schema of this representation of an
    object. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources',
    type: string}, kind: {description: 'kind is a string value representing the type of this object. In CamelCase.
    More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds', type:
    string}, metadata: {allOf: [{$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'}],
    description: 'Standard object''s metadata. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'}}, required: [kind,
    apiVersion], type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true},
    free: {properties: {a: {type: string}}, type: object, x-kubernetes-preserve-unknown-fields: true}, oneOf: {oneOf:
    [{required: [a]}, {required: [b]}], properties: {a: {type: string}}, type: object}, port: {anyOf: [{type:
    integer}, {type: string}], x-kubernetes-int-or-string: true}, replicas: {default: 1, type: integer}, rule:
    {maxLength: 5, type: string, x-kubernetes-validations: [{rule: 'self != ''a'''}]}, set: {items: {type: string},
    type: array, x-kubernetes-list-type: set}, size: {description: How large it is, format: int32, minimum: 1, type:
    integer}}, required: [size], type: object}, status: {properties: {replicas: {type: integer}}, type: object}},
    required: [spec], type: object, x-kubernetes-group-version-kind: [{group: '{group}', kind: Widget, version: v1}],
    x-kubernetes-selectable-fields: [{fieldPath: spec.size}]}, '/components/schemas/{reversed}.v1.WidgetList':
    {description: WidgetList is a list of Widget, properties: {apiVersion: {description: 'APIVersion defines the
    versioned schema of this representation of an object. Servers should convert recognized schemas to the latest
    internal value, and may reject unrecognized values. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources', type: string},
    items: {description: 'List of widgets. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md', items: {$ref:
    '#/components/schemas/{reversed}.v1.Widget'}, type: array}, kind: {description: 'Kind is a string value
    representing the REST resource this object represents. Servers may infer this from the endpoint the client submits
    requests to. Cannot be updated. In CamelCase. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds', type: string},
    metadata: {allOf: [{$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta'}], description:
    'Standard list metadata. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'}}, required:
    [items], type: object, x-kubernetes-group-version-kind: [{group: '{group}', kind: WidgetList, version: v1}],
    x-kubernetes-selectable-fields: [{fieldPath: spec.size}]}, /info: {title: Kubernetes CRD Swagger, version:
    v0.1.0}, /openapi: '3.0.0'}
- what: OpenAPI v3 schema with preserved unknown fields
  send: GET /openapi/v3/apis/{group}/v1beta1
  until: {'/components/schemas/{reversed}.v1beta1.Widget/type': object}
  status: 200
  values: {'/components/schemas/{reversed}.v1beta1.Widget': {properties: {apiVersion: {description: 'APIVersion
    defines the versioned schema of this representation of an object. Servers should convert recognized schemas to the
    latest internal value, and may reject unrecognized values. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources', type: string},
    kind: {description: 'Kind is a string value representing the REST resource this object represents. Servers may
    infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds', type: string},
    metadata: {allOf: [{$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'}], description:
    'Standard object''s metadata. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'}}, type: object,
    x-kubernetes-group-version-kind: [{group: '{group}', kind: Widget, version: v1beta1}],
    x-kubernetes-preserve-unknown-fields: true}, /paths/#: 3}
- what: OpenAPI v3 operations
  send: GET /openapi/v3/apis/{group}/v1
  until: {'/paths/~1apis~1{group}~1v1~1worlds~1{name}/get/x-kubernetes-action': get}
  status: 200
  values: {/paths/#: 7, '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/get/operationId':
    'list{title}V1NamespacedWidget', '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/parameters/#':
    3, '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/requestBody': {content: {application/json:
    {schema: {$ref: '#/components/schemas/{reversed}.v1.Widget'}}, application/yaml: {schema: {$ref:
    '#/components/schemas/{reversed}.v1.Widget'}}}, required: true},
    '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/responses/201': {content: {application/json:
    {schema: {$ref: '#/components/schemas/{reversed}.v1.Widget'}}, application/yaml: {schema: {$ref:
    '#/components/schemas/{reversed}.v1.Widget'}}}, description: Created},
    '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/x-kubernetes-action': post,
    '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets~1{name}~1scale/get/operationId':
    'read{title}V1NamespacedWidgetScale',
    '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets~1{name}~1status/patch/requestBody': {content:
    {'application/apply-patch+yaml': {schema: {$ref:
    '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.Patch'}}, 'application/json-patch+json': {schema:
    {$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.Patch'}}, 'application/merge-patch+json':
    {schema: {$ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.Patch'}}}, required: true},
    '/paths/~1apis~1{group}~1v1~1worlds~1{name}/delete/operationId': 'delete{title}V1World'}
- what: OpenAPI v2
  send: GET /openapi/v2
  until: {'/definitions/{reversed}.v1.Widget/type': object}
  status: 200
  values: {'/definitions/{reversed}.v1.Widget': {description: A widget is for tests, properties: {apiVersion:
    {description: 'APIVersion defines the versioned schema of this representation of an object. Servers should convert
    recognized schemas to the latest internal value, and may reject unrecognized values. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources', type: string},
    kind: {description: 'Kind is a string value representing the REST resource this object represents. Servers may
    infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds', type: string},
    metadata: {$ref: '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta', description: 'Standard object''s
    metadata. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'}, spec:
    {description: What is wanted, properties: {color: {enum: [red, green]}, embedded: {x-kubernetes-embedded-resource:
    true, x-kubernetes-preserve-unknown-fields: true}, free: {x-kubernetes-preserve-unknown-fields: true}, oneOf:
    {properties: {a: {type: string}}, type: object}, port: {x-kubernetes-int-or-string: true}, replicas: {type:
    integer}, rule: {maxLength: 5, type: string, x-kubernetes-validations: [{rule: 'self != ''a'''}]}, set: {items:
    {type: string}, type: array, x-kubernetes-list-type: set}, size: {description: How large it is, format: int32,
    minimum: 1, type: integer}}, required: [size], type: object}, status: {properties: {replicas: {type: integer}},
    type: object}}, required: [spec], type: object, x-kubernetes-group-version-kind: [{group: '{group}', kind: Widget,
    version: v1}], x-kubernetes-selectable-fields: [{fieldPath: spec.size}]},
    '/definitions/{reversed}.v1.WidgetList/properties/items': {description: 'List of widgets. More info:
    https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md', items: {$ref:
    '#/definitions/{reversed}.v1.Widget'}, type: array}, '/definitions/{reversed}.v1beta1.Widget/properties/#': $none,
    '/definitions/{reversed}.v1beta1.Widget/x-kubernetes-preserve-unknown-fields': $none,
    '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/consumes': [application/json,
    application/yaml], '/paths/~1apis~1{group}~1v1~1namespaces~1{namespace}~1widgets/post/parameters/body': {in: body,
    name: body, required: true, schema: {$ref: '#/definitions/{reversed}.v1.Widget'}}}
