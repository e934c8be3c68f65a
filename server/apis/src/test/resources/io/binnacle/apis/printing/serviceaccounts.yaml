resource: serviceaccounts
apiVersion: v1
kind: ServiceAccount
rows:
- name: with a secret
  object: {secrets: [{name: s}]}
  cells: ["x", "60m"]
- name: with the number of secrets in 1.34
  kubernetes: "1.34"
  object: {secrets: [{name: s}]}
  cells: ["x", 1, "60m"]
