resource: horizontalpodautoscalers.autoscaling
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
rows:
- name: not yet known
  object: {spec: {scaleTargetRef: {kind: Deployment, name: d}, minReplicas: 1, maxReplicas: 5, targetCPUUtilizationPercentage: 60}}
  cells: ["x", "Deployment/d", "cpu: <unknown>/60%", "1", 5, 0, "60m"]
- name: known
  object:
    spec: {scaleTargetRef: {kind: StatefulSet, name: s}, minReplicas: 1, maxReplicas: 5, targetCPUUtilizationPercentage: 60}
    status: {currentReplicas: 2, currentCPUUtilizationPercentage: 33}
  cells: ["x", "StatefulSet/s", "cpu: 33%/60%", "1", 5, 2, "60m"]
- name: metrics that only the annotation tells of
  object:
    metadata: {annotations: {autoscaling.alpha.kubernetes.io/metrics: '[{"type":"Pods","pods":{"metricName":"qps","targetAverageValue":"100"}}]'}}
    spec: {scaleTargetRef: {kind: StatefulSet, name: s}, maxReplicas: 5, targetCPUUtilizationPercentage: 60}
  cells: ["x", "StatefulSet/s", "<unknown>/100, cpu: <unknown>/60%", "<unset>", 5, 0, "60m"]
