# A Deployment that uses its CPU limit while the ConfigMap says "busy", and its HPA.
apiVersion: v1
kind: ConfigMap
metadata: {name: load}
data: {state: busy}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: autoscaled}
spec:
  selector:
    matchLabels: {app: autoscaled}
  template:
    metadata:
      labels: {app: autoscaled}
    spec:
      containers:
      - name: load
        image: registry.test/busybox:1
        command: [sh, -c, 'while grep -q busy /load/state; do :; done; exec sleep 1d']
        resources:
          requests: {cpu: 20m}
          limits: {cpu: 50m}
        volumeMounts:
        - {name: load, mountPath: /load}
      volumes:
      - name: load
        configMap: {name: load}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: autoscaled}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: autoscaled}
  maxReplicas: 3
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 0}
