{apiVersion: v1, kind: Namespace, metadata: {name: full}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: full, uid: qfull, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {hard: {requests.cpu: 5}}
status: {hard: {requests.cpu: 5}, used: {requests.cpu: 5}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: full, uid: a, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  replicas: 2
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a, resources: {requests: {cpu: 1}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: full, uid: b, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  replicas: 4
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a, resources: {requests: {cpu: 500m}}}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: growing}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: growing, uid: qgrowing, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {hard: {requests.cpu: 5}}
status: {hard: {requests.cpu: 5}, used: {requests.cpu: 4}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: growing, uid: c, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  replicas: 4
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a, resources: {requests: {cpu: 1}}}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: partial}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: partial, uid: qpartial, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {hard: {pods: 3}}
status: {hard: {pods: 3}, used: {pods: 2}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: hook}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: hook, uid: qhook, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {hard: {pods: 1, count/replicasets.apps: 1}}
status: {used: {pods: 1, count/replicasets.apps: 1}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: hook, uid: hook, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: forced}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q, namespace: forced, uid: qforced, creationTimestamp: "2025-01-01T00:00:00Z"}
spec: {hard: {pods: 1, count/replicasets.apps: 2}}
status: {used: {pods: 1, count/replicasets.apps: 1}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: forced, uid: forced, creationTimestamp: "2025-01-01T00:00:00Z"}
spec:
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
