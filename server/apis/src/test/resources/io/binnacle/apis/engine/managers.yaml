entries that a client brings are put in order, and those of no version go:
- {send: 'POST /api/v1/namespaces/default/configmaps?fieldManager=one', body: {metadata: {name: a}, data: {x: "y"}}, code: 201}
- send: PUT /api/v1/namespaces/default/configmaps/a?fieldManager=two
  body:
    metadata:
      name: a
      managedFields:
      - {manager: one, operation: Update, apiVersion: v1, time: "2026-01-01T00:00:00Z", fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:x": {}}}}
      - {manager: gone, operation: Update, apiVersion: gone/v1, time: "2026-01-01T00:00:00Z", fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:x": {}}}}
      - {manager: zed, operation: Apply, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:x": {}}}}
    data: {x: "y"}
  code: 200
  has: {metadata/managedFields/#: 2, metadata/managedFields/0/manager: zed, metadata/managedFields/1/manager: one}

what a subresource is sent of managers counts for nothing:
- {send: 'POST /apis/apps/v1/namespaces/default/deployments?fieldManager=one', body: &web {metadata: {name: web, finalizers: [a.b/c]}, spec: {replicas: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}, code: 201}
- {send: 'PATCH /apis/apps/v1/namespaces/default/deployments/web/status', type: merge, body: {metadata: {managedFields: []}}, code: 200, has: {metadata/managedFields/#: 1}}

two entries of one manager become one:
- {send: 'POST /apis/apps/v1/namespaces/default/deployments?fieldManager=one', body: {metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}, code: 201}
- {send: 'PATCH /apis/apps/v1/namespaces/default/deployments/web/scale?fieldManager=one', type: apply, body: {apiVersion: autoscaling/v1, kind: Scale, metadata: {name: web}, spec: {replicas: 1}}, code: 200}
- {send: GET /apis/apps/v1/namespaces/default/deployments/web, has: {metadata/managedFields/#: 3, metadata/managedFields/0/subresource: scale}}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/web, type: merge, body: {}, code: 200, again: false, has: {metadata/managedFields/#: 2}}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/web, type: merge, body: {}, code: 200, again: true}

events of each group have managers of their own:
- {send: 'PATCH /api/v1/namespaces/default/events/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: Event, metadata: {name: a}, involvedObject: {namespace: default}, reason: R}, code: 201, has: {metadata/managedFields/#: 1}}
- {send: 'PATCH /apis/events.k8s.io/v1/namespaces/default/events/a?fieldManager=two', type: merge, body: {metadata: {labels: {a: b}}}, code: 200, has: {metadata/managedFields/#: 1, metadata/managedFields/0/manager: two}}

an applier that turns to another version takes out what it applied in the first:
- {send: 'PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a?fieldManager=one', type: apply, body: {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {scaleTargetRef: {kind: Deployment, name: d, apiVersion: apps/v1}, minReplicas: 2, maxReplicas: 5, targetCPUUtilizationPercentage: 50}}, code: 201}
- {send: 'PATCH /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/a?fieldManager=one', type: apply, body: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {scaleTargetRef: {kind: Deployment, name: d, apiVersion: apps/v1}, maxReplicas: 5}}, code: 200, has: {spec/minReplicas: 1, spec/metrics/0/resource/target/averageUtilization: 50}}
- {send: 'PATCH /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/a?fieldManager=one', type: apply, body: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {scaleTargetRef: {kind: Deployment, name: d, apiVersion: apps/v1}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}]}}, code: 200, has: {spec/metrics/0/resource/name: memory}}
- {send: 'PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a?fieldManager=one', type: apply, body: {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {scaleTargetRef: {kind: Deployment, name: d, apiVersion: apps/v1}, maxReplicas: 5}}, code: 200, has: {spec/targetCPUUtilizationPercentage: null}}
