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
