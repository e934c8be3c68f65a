resource: validatingwebhookconfigurations.admissionregistration.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
rows:
- name: of two
  object: {webhooks: [{name: a.example.com}, {name: b.example.com}]}
  cells: ["x", 2, "60m"]
- name: of none
  object: {}
  cells: ["x", 0, "60m"]
