- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:simulation-cleanup-controller"}
  rules:
  - apiGroups: [""]
    resources: [services/status]
    verbs: [patch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses/status]
    verbs: [update]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [update]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [update]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch, update]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:simulation-cleanup-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:simulation-cleanup-controller
  subjects:
  - {kind: ServiceAccount, name: simulation-cleanup-controller, namespace: kube-system}
