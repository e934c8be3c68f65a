apiVersion: v1
kind: Service
metadata:
  name: applied
  uid: a
  creationTimestamp: "2025-01-01T00:00:00Z"
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","kind":"Service","metadata":{"name":"applied"},"spec":{"ports":[{"name":"http","port":80}]}}
spec: {selector: {a: b}, clusterIP: 172.20.0.9, clusterIPs: [172.20.0.9], ports: [{name: http, port: 80, protocol: TCP}]}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: applied, uid: b, creationTimestamp: "2025-01-01T00:00:00Z"}}
---
apiVersion: v1
kind: Service
metadata: {name: unowned, uid: c, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {ports: [{name: http, port: 80, protocol: TCP}]}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: managed
  uid: d
  creationTimestamp: "2025-01-01T00:00:00Z"
  managedFields:
    - {manager: helm, operation: Update, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:immutable": {}, "f:data": {"f:a": {}, "f:b": {}}}}
immutable: true
data: {a: a, b: b}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: unowned, uid: e, creationTimestamp: "2025-01-01T00:00:00Z"}
immutable: true
data: {a: a, b: b}
---
{apiVersion: v1, kind: ComponentStatus, metadata: {name: scheduler}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: argo, uid: argo, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: argo}}
  template:
    metadata:
      labels: {batch.kubernetes.io/controller-uid: argo, controller-uid: argo, batch.kubernetes.io/job-name: argo, job-name: argo}
    spec: {restartPolicy: Never, containers: [{name: c, image: a}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: flux, uid: flux, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: flux}}
  template:
    metadata:
      labels: {batch.kubernetes.io/controller-uid: flux, controller-uid: flux, batch.kubernetes.io/job-name: flux, job-name: flux}
    spec: {restartPolicy: Never, containers: [{name: c, image: a}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, uid: f, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  schedule: "@daily"
  jobTemplate:
    spec:
      template: # error: after the upgrade, its Pods: violates PodSecurity
        spec: {restartPolicy: Never, hostPID: true, containers: [{name: c, image: a}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: defaulted, uid: g, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: copied
  uid: h
  creationTimestamp: "2025-01-01T00:00:00Z"
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"original","namespace":"other"},"immutable":true,"data":{"a":"a","b":"b"}}
immutable: true
data: {a: a, b: b}
---
apiVersion: batch/v1
kind: Job
metadata: {name: same, uid: same, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: same}}
  template:
    metadata:
      labels: {batch.kubernetes.io/controller-uid: same, controller-uid: same, batch.kubernetes.io/job-name: same, job-name: same}
    spec: {restartPolicy: Never, containers: [{name: c, image: a, args: [a]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: less, uid: less, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {batch.kubernetes.io/controller-uid: less}}
  template:
    metadata:
      labels: {batch.kubernetes.io/controller-uid: less, controller-uid: less, batch.kubernetes.io/job-name: less, job-name: less}
    spec: {restartPolicy: Never, containers: [{name: c, image: a, args: [a]}]}
