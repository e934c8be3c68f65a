apiVersion: audit.k8s.io/v1
kind: Policy
omitManagedFields: true
rules:
- level: None
  namespaces: [quiet]
- level: None
  nonResourceURLs: ["/livez*"]
- level: Metadata
  resources:
  - resources: [secrets, serviceaccounts/token]
  - group: authentication.k8s.io
- level: Request
  verbs: [create, update, patch, delete, deletecollection]
  namespaces: [half]
  omitStages: [RequestReceived]
- level: RequestResponse
  users: [administrator]
  userGroups: ["system:masters"]
  namespaces: [whole]
  omitManagedFields: false
- level: Request
  resources:
  - resources: ["configmaps"]
    resourceNames: [one]
  - resources: ["*/status", "pods/*"]
  - group: "*"
    resources: ["*/scale"]
- level: RequestResponse
  userGroups: ["system:unauthenticated"]
- level: Metadata
  omitStages: [ResponseStarted]
  nonResourceURLs: ["/version", "/api*"]
- level: Metadata
