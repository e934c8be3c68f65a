an update cannot add an empty map of bytes to an immutable object:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, immutable: true}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {data: {}}, code: 200, again: true}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {binaryData: {}}, code: 422, has: {details/causes/0/field: binaryData}}
- {send: POST /api/v1/namespaces/default/secrets, body: {metadata: {name: a}, immutable: true, data: {}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/secrets/a, type: merge, body: {stringData: {}}, code: 200, again: true}
- {send: 'PATCH /api/v1/namespaces/default/secrets/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: Secret, data: {}}, code: 422, has: {details/causes/0/field: data}}

a ResourceSlice with devices cannot have an empty list of counters:
- send: POST /apis/resource.k8s.io/v1/resourceslices
  body: {metadata: {name: a}, spec: {driver: example.com, allNodes: true, pool: {name: p, resourceSliceCount: 1}, devices: [{name: d}], sharedCounters: []}}
  code: 422
  has: {details/causes/0/message: 'Invalid value: "": only one of `sharedCounters` or `devices` is allowed'}

another notation of a quantity takes ownership of its atomic list:
- {send: 'POST /api/v1/namespaces/default/limitranges?fieldManager=one', body: {metadata: {name: a}, spec: {limits: [{type: Pod, max: {cpu: 500m, memory: 8Gi}}]}}, code: 201}
- {send: 'PUT /api/v1/namespaces/default/limitranges/a?fieldManager=two', body: {metadata: {name: a}, spec: {limits: [{type: Pod, max: {cpu: 500m, memory: 8192Mi}}]}}, again: true, has: {metadata/managedFields/0/manager: one}}
- {send: 'PUT /api/v1/namespaces/default/limitranges/a?fieldManager=two', body: {metadata: {name: a}, spec: {limits: [{type: Pod, max: {cpu: 0.5, memory: 8Gi}}]}}, again: false, has: {metadata/managedFields/0/manager: two, spec/limits/0/max/cpu: 500m}}

another notation of a quantity elsewhere changes nothing:
- {send: 'POST /api/v1/namespaces/default/resourcequotas?fieldManager=one', body: {metadata: {name: a}, spec: {hard: {cpu: 500m}}}, code: 201}
- {send: 'PATCH /api/v1/namespaces/default/resourcequotas/a?fieldManager=two', type: merge, body: {spec: {hard: {cpu: 0.5}}}, code: 200, again: true}
