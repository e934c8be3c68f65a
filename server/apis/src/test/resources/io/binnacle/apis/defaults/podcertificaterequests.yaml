source: kube-apiserver 1.37
kubernetes: "1.37"
base:
  apiVersion: certificates.k8s.io/v1
  kind: PodCertificateRequest
  metadata: {name: x, namespace: default}
  spec: {signerName: a.b/c, podName: p, podUID: '1', serviceAccountName: s, serviceAccountUID: '2', nodeName: 'n', nodeUID: '3', stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H}
created:
- {sent: {}, comes: {/spec/maxExpirationSeconds: 86400}, source: SetObjectDefaults_PodCertificateRequest}
- {sent: {/status: {certificateChain: x}}, comes: {/status: {}}, source: PrepareForCreate}
