{apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: baseline}}}
---
{apiVersion: v1, kind: Service, metadata: {name: applied}, spec: {ports: [{name: http, port: 8080}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: unowned}, spec: {ports: [{name: http, port: 8080}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: managed}, immutable: true, data: {a: a}} # error: field is immutable
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: unowned}, immutable: true, data: {a: a}} # unchecked: --show-managed-fields
---
apiVersion: batch/v1
kind: Job
metadata: {name: argo, annotations: {argocd.argoproj.io/hook: PreSync}}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: b}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: flux, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: b}]}
---
apiVersion: apps/v1 # unchecked: the upgrade fails if it keeps the fields
kind: Deployment
metadata: {name: defaulted}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: a}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: copied}, immutable: true, data: {a: a}} # error: field is immutable
---
apiVersion: batch/v1
kind: Job
metadata: {name: same}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: a, args: [a]}]}
---
apiVersion: batch/v1 # unchecked: the upgrade fails if it removes the fields
kind: Job
metadata: {name: less}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: a}]}
