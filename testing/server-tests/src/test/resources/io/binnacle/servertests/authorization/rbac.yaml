# What rbac.txt asks about. The roles admin, edit and view are filled as the controller does.
- {apiVersion: v1, kind: Namespace, metadata: {name: a}}
- {apiVersion: v1, kind: Namespace, metadata: {name: b}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: pods}
  rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: various}
  rules:
    - {apiGroups: [""], resources: [configmaps], resourceNames: [one, two], verbs: [get, update, list]}
    - {apiGroups: ["*"], resources: ["*/scale"], verbs: [get, update]}
    - {apiGroups: [apps], resources: ["*"], verbs: [get]}
    - {apiGroups: ["*"], resources: [leases], verbs: ["*"]}
    - {apiGroups: [""], resources: [pods/log, "pods/*"], verbs: [get]}
    - {apiGroups: [""], resources: [services], resourceNames: [""], verbs: [delete]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: paths}
  rules:
    - {nonResourceURLs: [/metrics, /logs/*, /a*], verbs: [get]}
    - {nonResourceURLs: [/exact/], verbs: ["*"]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: every-path}
  rules: [{nonResourceURLs: ["*"], verbs: [get]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: escalator}
  rules:
    - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, clusterroles], resourceNames: [pods], verbs: [bind, escalate]}
    - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, update]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: impersonator}
  rules:
    - {apiGroups: [""], resources: [users], resourceNames: [alice], verbs: [impersonate]}
    - {apiGroups: [""], resources: [groups], verbs: [impersonate]}
    - {apiGroups: [authentication.k8s.io], resources: [userextras/scopes], verbs: [impersonate]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: secrets, namespace: a}
  rules: [{apiGroups: [""], resources: [secrets], verbs: ["*"]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: alice, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pods}
  subjects:
    - {apiGroup: rbac.authorization.k8s.io, kind: User, name: alice}
    - {kind: ServiceAccount, name: robot, namespace: b}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: bob, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: secrets}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: lost, namespace: b}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gone}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: various}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: various}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: carol}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: paths}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: paths}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: operators}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: every-path, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: every-path}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: dave}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: escalator, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: escalator}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: erin}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: impersonator}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: impersonator}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: frank}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: view, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: edit, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: editor}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: admin, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: owner}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: cluster-admin, namespace: a}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: king}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: role-maker}
  rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [create, patch]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: role-maker}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: role-maker}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: grace}]
