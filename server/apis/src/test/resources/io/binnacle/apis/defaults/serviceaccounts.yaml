source: pkg/registry/core/serviceaccount/strategy.go of Kubernetes 1.36
base: {apiVersion: v1, kind: ServiceAccount, metadata: {name: x, namespace: default}}
created:
- {sent: {/secrets: [{name: s, kind: Secret, namespace: other, uid: u}]}, comes: {/secrets: [{name: s}]}, source: cleanSecretReferences}
- {sent: {/secrets: [{kind: Secret}]}, comes: {/secrets: [{}]}, source: cleanSecretReferences}
- {sent: {/imagePullSecrets: [{name: s}]}, comes: {/imagePullSecrets: [{name: s}]}, source: PrepareForCreate}
- {sent: {}, comes: {/secrets: null, /automountServiceAccountToken: null}, source: PrepareForCreate}
updated:
- {from: {}, sent: {/secrets: [{name: s, namespace: other}]}, comes: {/secrets: [{name: s}]}, source: PrepareForUpdate}
