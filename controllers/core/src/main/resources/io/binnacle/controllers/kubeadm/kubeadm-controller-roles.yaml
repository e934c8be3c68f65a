# Server-side apply names the object that it creates, so "create" can be limited by name too.
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:kubeadm-controller"}
  rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: ["kubeadm:get-nodes"]
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings]
    resourceNames:
    - kubeadm:get-nodes
    - kubeadm:kubelet-bootstrap
    - kubeadm:node-autoapprove-bootstrap
    - kubeadm:node-autoapprove-certificate-rotation
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames:
    - kubeadm:get-nodes
    - system:node-bootstrapper
    - system:certificates.k8s.io:certificatesigningrequests:nodeclient
    - system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
    verbs: [bind]
  # Without "escalate", the controller must have the permissions that it grants.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:kubeadm-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:kubeadm-controller
  subjects:
  - {kind: ServiceAccount, name: kubeadm-controller, namespace: kube-system}

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: "binnacle:controller:kubeadm-controller", namespace: kube-system}
  rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [kubeadm-config, kubelet-config]
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles]
    resourceNames: ["kubeadm:nodes-kubeadm-config", "kubeadm:kubelet-config"]
    verbs: [get, create, patch, bind]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: ["kubeadm:nodes-kubeadm-config", "kubeadm:kubelet-config"]
    verbs: [get, create, patch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: "binnacle:controller:kubeadm-controller", namespace: kube-system}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: binnacle:controller:kubeadm-controller
  subjects:
  - {kind: ServiceAccount, name: kubeadm-controller, namespace: kube-system}

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: "binnacle:controller:kubeadm-controller", namespace: kube-public}
  rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [cluster-info]
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles]
    resourceNames: ["kubeadm:bootstrap-signer-clusterinfo"]
    verbs: [get, create, patch, bind]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: ["kubeadm:bootstrap-signer-clusterinfo"]
    verbs: [get, create, patch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: "binnacle:controller:kubeadm-controller", namespace: kube-public}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: binnacle:controller:kubeadm-controller
  subjects:
  - {kind: ServiceAccount, name: kubeadm-controller, namespace: kube-system}
