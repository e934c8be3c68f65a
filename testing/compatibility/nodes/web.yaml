# A web server on each node that responds with its pod's name, and a client.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: web}
      containers:
      - name: web
        image: registry.test/busybox:1
        command: [sh, -c, 'hostname > /tmp/index.html; echo serving; exec httpd -f -p 8080 -h /tmp']
        readinessProbe:
          httpGet: {port: 8080}
          timeoutSeconds: 10
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: LoadBalancer
  selector: {app: web}
  ports:
  - {port: 80, targetPort: 8080}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers:
  - name: client
    image: registry.test/busybox:1
    command: [sleep, 1d]
