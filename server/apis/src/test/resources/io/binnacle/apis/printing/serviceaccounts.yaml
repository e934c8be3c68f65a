resource: serviceaccounts
apiVersion: v1
kind: ServiceAccount
rows:
- name: with a secret
  object: {secrets: [{name: s}]}
  cells: ["x", "60m"]
