resource: horizontalpodautoscalers.autoscaling
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
rows:
- name: without metrics
  object: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}, maxReplicas: 5}}
  cells: ["x", "Deployment/d", "<none>", "<unset>", 5, 0, "60m"]
- name: of processor use, not yet known
  object: {spec: {scaleTargetRef: {kind: Deployment, name: d}, minReplicas: 2, maxReplicas: 5, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}}
  cells: ["x", "Deployment/d", "cpu: <unknown>/80%", "2", 5, 0, "60m"]
- name: of processor use, known
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, minReplicas: 2, maxReplicas: 5, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 50, averageValue: 10m}}}]}
  cells: ["x", "Deployment/d", "cpu: 50%/80%", "2", 5, 4, "60m"]
- name: of a resource as a value
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: Resource, resource: {name: memory, current: {averageValue: 50Mi}}}]}
  cells: ["x", "Deployment/d", "memory: 50Mi/100Mi", "<unset>", 5, 4, "60m"]
- name: of a resource as a value, not yet known
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]}
  cells: ["x", "Deployment/d", "memory: <unknown>/100Mi", "<unset>", 5, 0, "60m"]
- name: of a resource without a target
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization}}}]}
  cells: ["x", "Deployment/d", "cpu: <unknown>/<auto>", "<unset>", 5, 0, "60m"]
- name: of a container's processor use
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: ContainerResource, containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: 70}}}]}
    status: {currentReplicas: 1, currentMetrics: [{type: ContainerResource, containerResource: {name: cpu, container: app, current: {averageUtilization: 20, averageValue: 1}}}]}
  cells: ["x", "Deployment/d", "cpu: 20%/70%", "<unset>", 5, 1, "60m"]
- name: of a container's memory as a value
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: ContainerResource, containerResource: {name: memory, container: app, target: {type: AverageValue, averageValue: 1Gi}}}]}
  cells: ["x", "Deployment/d", "memory: <unknown>/1Gi", "<unset>", 5, 0, "60m"]
- name: of pods
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Pods, pods: {metric: {name: qps}, target: {type: AverageValue, averageValue: '100'}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: Pods, pods: {metric: {name: qps}, current: {averageValue: 1500m}}}]}
  cells: ["x", "Deployment/d", "1500m/100", "<unset>", 5, 4, "60m"]
- name: of pods, not yet known
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Pods, pods: {metric: {name: qps}, target: {type: AverageValue, averageValue: '100'}}}]}
  cells: ["x", "Deployment/d", "<unknown>/100", "<unset>", 5, 0, "60m"]
- name: of an object
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Object, object: {metric: {name: rps}, describedObject: {kind: Ingress, name: i}, target: {type: Value, value: 2k}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: Object, object: {metric: {name: rps}, describedObject: {kind: Ingress, name: i}, current: {value: 1k}}}]}
  cells: ["x", "Deployment/d", "1k/2k", "<unset>", 5, 4, "60m"]
- name: of an object on average
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Object, object: {metric: {name: rps}, describedObject: {kind: Ingress, name: i}, target: {type: AverageValue, averageValue: '20'}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: Object, object: {metric: {name: rps}, describedObject: {kind: Ingress, name: i}, current: {value: '9', averageValue: '3'}}}]}
  cells: ["x", "Deployment/d", "3/20 (avg)", "<unset>", 5, 4, "60m"]
- name: of an object, not yet known
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Object, object: {metric: {name: rps}, describedObject: {kind: Ingress, name: i}, target: {type: Value, value: 2k}}}]}
  cells: ["x", "Deployment/d", "<unknown>/2k", "<unset>", 5, 0, "60m"]
- name: of something outside
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: External, external: {metric: {name: q}, target: {type: Value, value: '30'}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: External, external: {metric: {name: q}, current: {value: '12'}}}]}
  cells: ["x", "Deployment/d", "12/30", "<unset>", 5, 4, "60m"]
- name: of something outside on average, its average not yet known
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: External, external: {metric: {name: q}, target: {type: AverageValue, averageValue: '30'}}}]}
    status: {currentReplicas: 4, currentMetrics: [{type: External, external: {metric: {name: q}, current: {value: '12'}}}]}
  cells: ["x", "Deployment/d", "<unknown>/30 (avg)", "<unset>", 5, 4, "60m"]
- name: of two
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}, {type: External, external: {metric: {name: q}, target: {type: Value, value: '30'}}}]}
  cells: ["x", "Deployment/d", "cpu: <unknown>/80%, <unknown>/30", "<unset>", 5, 0, "60m"]
- name: of more than are shown
  object:
    spec: {scaleTargetRef: {kind: Deployment, name: d}, maxReplicas: 5, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}, {type: External, external: {metric: {name: q}, target: {type: Value, value: '30'}}}, {type: Pods, pods: {metric: {name: qps}, target: {type: AverageValue, averageValue: '100'}}}, {type: Pods, pods: {metric: {name: x}, target: {type: AverageValue, averageValue: '1'}}}]}
    status: {currentReplicas: 1, currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 50, averageValue: 10m}}}]}
  cells: ["x", "Deployment/d", "cpu: 50%/80%, <unknown>/30 + 2 more...", "<unset>", 5, 1, "60m"]
