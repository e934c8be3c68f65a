apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: binnacle
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: binnacle
