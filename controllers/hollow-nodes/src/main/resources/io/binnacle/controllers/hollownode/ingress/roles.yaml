- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:hollow-ingress-controller"}
  rules:
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses/status]
    verbs: [update]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:hollow-ingress-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:hollow-ingress-controller
  subjects:
  - {kind: ServiceAccount, name: hollow-ingress-controller, namespace: kube-system}
