resource: resourceclaimtemplates.resource.k8s.io
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
rows:
- name: plain
  object: {spec: {spec: {}}}
  cells: ["x", "60m"]
