- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:default-storage-class-controller"}
  rules:
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list, create]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [binnacle-default-storage-class]
    verbs: [get]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:default-storage-class-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:default-storage-class-controller
  subjects:
  - {kind: ServiceAccount, name: default-storage-class-controller, namespace: kube-system}
