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
