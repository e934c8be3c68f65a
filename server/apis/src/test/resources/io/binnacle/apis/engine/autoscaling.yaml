the writer of the current CPU utilization owns its annotation:
- {send: 'POST /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers?fieldManager=one', body: {metadata: {name: a}, spec: &spec {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}, maxReplicas: 3}}, code: 201}
- send: PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a/status?fieldManager=two
  type: merge
  body: {status: {currentCPUUtilizationPercentage: 5}}
  has: {metadata/managedFields/1/fieldsV1/f:metadata/f:annotations: {".": {}, "f:autoscaling.alpha.kubernetes.io/current-metrics": {}}}

annotations with values of wrong types are dropped:
- send: POST /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers
  body: {metadata: {name: a, annotations: {autoscaling.alpha.kubernetes.io/metrics: '[1]', autoscaling.alpha.kubernetes.io/behavior: '{"ScaleUp":1}'}}, spec: *spec}
  code: 201
  has: {metadata/annotations: null, spec/targetCPUUtilizationPercentage: 80}

version 1 rewrites only the part that a request addresses:
- send: POST /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers
  body:
    metadata: {name: a, finalizers: [example.com/keep]}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}
      maxReplicas: 3
      metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 10}}}
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 20}}}
      - {type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 30}}}
  code: 201
- {send: PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a/status, type: merge, body: {status: {currentCPUUtilizationPercentage: 5}}, has: {spec/targetCPUUtilizationPercentage: 10}}
- {send: DELETE /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a, code: 200}
- {send: GET /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/a, has: {spec/metrics/#: 3, spec/metrics/2/resource/name: memory}}
- {send: PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a, type: merge, body: {}, code: 200, again: false}
- {send: PATCH /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/a, type: merge, body: {}, code: 200, again: true}
- send: GET /apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/a
  has: {spec/metrics/#: 2, spec/metrics/0/resource/name: memory, status/currentMetrics/0/resource/current: {averageUtilization: 5}}
