apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: configmap-copier}
rules:
  - {apiGroups: [""], resources: [namespaces], verbs: [list, watch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [list, watch, create, update, delete]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: configmap-copier}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: configmap-copier}
subjects: [{kind: ServiceAccount, namespace: kube-system, name: configmap-copier}]
