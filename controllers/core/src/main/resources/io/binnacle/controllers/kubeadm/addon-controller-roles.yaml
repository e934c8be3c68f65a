# Server-side apply names the object that it creates, so "create" can be limited by name too.
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: "binnacle:controller:addon-controller"}
  rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: ["system:coredns"]
    verbs: [get, create, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings]
    resourceNames: ["system:coredns", "kubeadm:node-proxier"]
    verbs: [get, create, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: ["system:coredns", "system:node-proxier"]
    verbs: [bind]
  # Without "escalate", the controller must have the permissions that it grants.
  - apiGroups: [""]
    resources: [endpoints, services, pods, namespaces]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: "binnacle:controller:addon-controller"}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: binnacle:controller:addon-controller
  subjects:
  - {kind: ServiceAccount, name: addon-controller, namespace: kube-system}

- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: "binnacle:controller:addon-controller", namespace: kube-system}
  rules:
  - apiGroups: [""]
    resources: [configmaps, serviceaccounts]
    resourceNames: [coredns, kube-proxy]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    resourceNames: [kube-dns]
    verbs: [get, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [coredns]
    verbs: [get, create, patch, delete]
  - apiGroups: [apps]
    resources: [daemonsets]
    resourceNames: [kube-proxy]
    verbs: [get, create, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles]
    resourceNames: [kube-proxy]
    verbs: [get, create, patch, delete, bind]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [kube-proxy]
    verbs: [get, create, patch, delete]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: "binnacle:controller:addon-controller", namespace: kube-system}
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: binnacle:controller:addon-controller
  subjects:
  - {kind: ServiceAccount, name: addon-controller, namespace: kube-system}
