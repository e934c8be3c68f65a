apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: full}
spec:
  replicas: 2
  selector: {matchLabels: {a: b}}
  template: # error: exceeded quota during the rollout, which stalls: q, needed in the namespace: requests.cpu=6
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: b, resources: {requests: {cpu: 1}}}]}
---
# One Pod may be unavailable, which makes room for the next.
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: full}
spec:
  replicas: 4
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: b, resources: {requests: {cpu: 500m}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: growing}
spec:
  replicas: 4
  selector: {matchLabels: {a: b}}
  template: # error: exceeded quota: q, needed in the namespace: requests.cpu=8, limited: requests.cpu=5
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a, resources: {requests: {cpu: 2}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: free, namespace: growing}
spec:
  replicas: 1
  selector: {matchLabels: {a: b}}
  template: # error: failed quota: q: must specify requests.cpu
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
---
# The two Pods in the quota's status may be those of this Deployment.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: partial}
spec:
  replicas: 2
  selector: {matchLabels: {a: b}}
  template: # unchecked: this counts existing objects twice unless --from has them
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
---
# Helm deletes a hook first, so there is no rollout.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: hook, annotations: {helm.sh/hook: pre-upgrade}}
spec:
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: b}]}
---
# Flux recreates only what it cannot update.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: forced, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}}
spec:
  selector: {matchLabels: {a: b}}
  template: # error: exceeded quota during the rollout
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: b}]}
