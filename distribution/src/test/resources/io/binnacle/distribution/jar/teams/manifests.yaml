apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: teams.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {kind: Team, plural: teams}
  versions:
  - name: v1
    served: true
    storage: true
    schema: &schema
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties: {pods: {type: integer}, FIELD: {type: string}}
  - {name: v1alpha1, served: true, storage: false, schema: *schema}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: teams}
rules:
- {apiGroups: [example.com], resources: [teams], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: teams}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: teams}
subjects:
- {kind: ServiceAccount, namespace: kube-system, name: teams}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: teams-FIELD}
---
apiVersion: v1
kind: Namespace
metadata: {name: default}
