source: pkg/apis/autoscaling/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  metadata: {name: x, namespace: default}
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}}
created:
- {sent: {}, comes: {/spec/minReplicas: 1}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {/spec/minReplicas: 2}, comes: {/spec/minReplicas: 2}, source: SetDefaults_HorizontalPodAutoscaler}
- {sent: {}, comes: {/spec/targetCPUUtilizationPercentage: 80, /metadata/annotations: null}, source: conversion.go Convert_v1_HorizontalPodAutoscaler_To_autoscaling_HorizontalPodAutoscaler}
- {sent: {/spec/targetCPUUtilizationPercentage: 10}, comes: {/spec/targetCPUUtilizationPercentage: 10}, source: conversion.go Convert_v1_HorizontalPodAutoscalerSpec_To_autoscaling_HorizontalPodAutoscalerSpec}
- {sent: {/metadata/annotations: {autoscaling.alpha.kubernetes.io/metrics: '[{"type":"Resource","resource":{"name":"memory","targetAverageValue":"1Mi"}}]'}}, comes: {/spec/targetCPUUtilizationPercentage: null}, source: conversion.go Convert_v1_HorizontalPodAutoscaler_To_autoscaling_HorizontalPodAutoscaler}
- {sent: {/metadata/annotations: {autoscaling.alpha.kubernetes.io/metrics: '[]'}}, comes: {/spec/targetCPUUtilizationPercentage: 80}, source: conversion.go Convert_v1_HorizontalPodAutoscaler_To_autoscaling_HorizontalPodAutoscaler}
- {sent: {/metadata/annotations: {autoscaling.alpha.kubernetes.io/metrics: 'nonsense'}}, comes: {/spec/targetCPUUtilizationPercentage: 80}, source: conversion.go Convert_v1_HorizontalPodAutoscaler_To_autoscaling_HorizontalPodAutoscaler}
- {sent: {}, comes: {/status: {currentReplicas: 0, desiredReplicas: 0}}, source: pkg/registry/autoscaling/horizontalpodautoscaler PrepareForCreate}
