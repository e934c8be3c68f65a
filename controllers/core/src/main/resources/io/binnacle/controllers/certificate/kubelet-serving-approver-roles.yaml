- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:kubelet-serving-approver-controller"}
  rules:
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests/approval]
    verbs: [update]
  - apiGroups: [certificates.k8s.io]
    resources: [signers]
    resourceNames: [kubernetes.io/kubelet-serving]
    verbs: [approve]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch, update]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:kubelet-serving-approver-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:kubelet-serving-approver-controller
  subjects:
  - {kind: ServiceAccount, name: kubelet-serving-approver-controller, namespace: kube-system}

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: "binnacle:controller:kubelet-serving-approver-controller", namespace: kube-system}
  rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create, update]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [binnacle-serving-allow-list]
    verbs: [delete]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: "binnacle:controller:kubelet-serving-approver-controller", namespace: kube-system}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: binnacle:controller:kubelet-serving-approver-controller
  subjects:
  - {kind: ServiceAccount, name: kubelet-serving-approver-controller, namespace: kube-system}
