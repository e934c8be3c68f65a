# The workload whose container web.py replaces.
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  color: blue
  healthy: ""
  discovery: '{"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "web.example.com/v1", "resources": []}'
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports:
  - {name: http, port: 80, targetPort: http}
  - {name: https, port: 443, targetPort: 8443}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: web
        args: [--root=/site]
        env:
        - {name: COLOR, valueFrom: {configMapKeyRef: {name: site, key: color}}}
        - {name: LD_PRELOAD, value: /site/color}
        # The API server already listens on the second port.
        ports: [{name: http, containerPort: 8080}, {containerPort: 6443}]
        readinessProbe: {httpGet: {path: /healthy, port: http}, periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 1}
        volumeMounts:
        - {name: site, mountPath: /site}
        - {name: site, mountPath: /site/apis/web.example.com/v1, subPath: discovery}
      volumes:
      - {name: site, configMap: {name: site}}
