resource: rolebindings.rbac.authorization.k8s.io
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
rows:
- name: of nobody
  object: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
  cells: ["x", "ClusterRole/view", "60m", "", "", ""]
- name: of each sort of subject
  object:
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
    subjects:
    - {kind: ServiceAccount, namespace: d, name: s}
    - {kind: User, apiGroup: rbac.authorization.k8s.io, name: jane}
    - {kind: Group, apiGroup: rbac.authorization.k8s.io, name: 'system:masters'}
    - {kind: User, apiGroup: rbac.authorization.k8s.io, name: joe}
    - {kind: Group, apiGroup: rbac.authorization.k8s.io, name: devs}
    - {kind: ServiceAccount, namespace: e, name: t}
  cells: ["x", "ClusterRole/edit", "60m", "jane, joe", "system:masters, devs", "d/s, e/t"]
- name: of a service account without a namespace
  object: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}, subjects: [{kind: ServiceAccount, name: s}]}
  cells: ["x", "ClusterRole/edit", "60m", "", "", "/s"]
