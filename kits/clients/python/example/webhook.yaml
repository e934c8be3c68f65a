apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: backups
webhooks:
  - name: backups.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      # kopf selects the handler by the path.
      service: {namespace: default, name: backup-operator, path: /schedule}
    rules:
      - {operations: [CREATE, UPDATE], apiGroups: [example.com], apiVersions: [v1], resources: [backups]}
