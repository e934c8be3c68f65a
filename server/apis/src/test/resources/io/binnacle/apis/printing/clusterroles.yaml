resource: clusterroles.rbac.authorization.k8s.io
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
rows:
- name: with rules
  object: {rules: [{verbs: [get], apiGroups: [''], resources: [pods]}]}
  cells: ["x", "2025-12-31T23:00:00Z"]
