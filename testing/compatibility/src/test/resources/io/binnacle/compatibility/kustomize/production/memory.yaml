apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 5
  template:
    spec:
      containers:
        - name: web
          resources:
            limits: {memory: 256Mi}
            requests: {memory: 256Mi}
