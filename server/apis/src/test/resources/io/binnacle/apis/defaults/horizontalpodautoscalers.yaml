source: pkg/apis/autoscaling/v2/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: x, namespace: default}
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}}
created:
- {sent: {}, comes: {/spec/minReplicas: 1}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {/spec/minReplicas: 2}, comes: {/spec/minReplicas: 2}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {}, comes: {/spec/metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {/spec/metrics: []}, comes: {/spec/metrics/0/resource/target/averageUtilization: 80}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {/spec/metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1024Ki}}}]}, comes: {/spec/metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Mi}}}]}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {}, comes: {/spec/behavior: null}, source: SetDefaults_HorizontalPodAutoscalerBehavior}
- {sent: {/spec/behavior: {}}, comes: {/spec/behavior/scaleUp: {stabilizationWindowSeconds: 0, selectPolicy: Max, policies: [{type: Pods, value: 4, periodSeconds: 15}, {type: Percent, value: 100, periodSeconds: 15}]}}, source: GenerateHPAScaleUpRules}
- {sent: {/spec/behavior: {}}, comes: {/spec/behavior/scaleDown: {selectPolicy: Max, policies: [{type: Percent, value: 100, periodSeconds: 15}]}}, source: GenerateHPAScaleDownRules}
- {sent: {/spec/behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}, comes: {/spec/behavior/scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Max, policies: [{type: Percent, value: 100, periodSeconds: 15}]}, /spec/behavior/scaleUp/selectPolicy: Max}, source: copyHPAScalingRules}
- {sent: {/spec/behavior: {scaleUp: {selectPolicy: Disabled}}}, comes: {/spec/behavior/scaleUp/selectPolicy: Disabled, /spec/behavior/scaleUp/stabilizationWindowSeconds: 0}, source: copyHPAScalingRules}
- {sent: {/spec/behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}}}, comes: {/spec/behavior/scaleUp/policies: [{type: Pods, value: 1, periodSeconds: 60}]}, source: copyHPAScalingRules}
- {sent: {/spec/behavior: {scaleUp: {tolerance: "0.1"}}}, comes: {/spec/behavior/scaleUp/tolerance: 100m}, source: copyHPAScalingRules}
- {sent: {/status: {currentReplicas: 2}}, comes: {/status: {desiredReplicas: 0, currentMetrics: null}}, source: pkg/registry/autoscaling/horizontalpodautoscaler PrepareForCreate}
- {sent: {/metadata/generation: 5}, comes: {/metadata/generation: 5}, source: pkg/registry/autoscaling/horizontalpodautoscaler PrepareForCreate}
- {kubernetes: "1.37", sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/autoscaling/horizontalpodautoscaler}
- {kubernetes: "1.37", gates: {HPAGeneration: false}, sent: {}, comes: {/metadata/generation: null}, source: pkg/registry/autoscaling/horizontalpodautoscaler}
- {kubernetes: "1.34", sent: {/spec/behavior: {scaleUp: {tolerance: 50m}}}, comes: {/spec/behavior/scaleUp/tolerance: null, /spec/behavior/scaleUp/selectPolicy: Max}, source: pkg/registry/autoscaling dropDisabledFields}
- {kubernetes: "1.35", sent: {/spec/behavior: {scaleUp: {tolerance: 50m}}}, comes: {/spec/behavior/scaleUp/tolerance: 50m}, source: pkg/registry/autoscaling dropDisabledFields}
updated:
- {kubernetes: "1.37", sent: {/spec/maxReplicas: 9}, comes: {/metadata/generation: 2}, source: pkg/registry/autoscaling/horizontalpodautoscaler}
