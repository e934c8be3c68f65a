# For clients: the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: binnacle
spec:
  selector:
    app.kubernetes.io/name: binnacle
  ports:
  - name: https
    port: 6443
    targetPort: https
---
# Gives each node a name that outlives its Pod.
apiVersion: v1
kind: Service
metadata:
  name: binnacle-peers
spec:
  clusterIP: None
  # No node is ready before it has reached another.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: binnacle
  ports:
  - name: peer
    port: 2380
    targetPort: peer
