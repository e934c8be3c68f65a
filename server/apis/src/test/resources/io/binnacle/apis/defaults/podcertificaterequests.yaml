source: kube-apiserver 1.37
kubernetes: "1.37"
base: {apiVersion: certificates.k8s.io/v1, kind: PodCertificateRequest, metadata: {name: x, namespace: default}, spec: {}}
created:
- {sent: {}, comes: {/spec/maxExpirationSeconds: 86400}, source: SetObjectDefaults_PodCertificateRequest}
- {sent: {/status: {certificateChain: x}}, comes: {/status: {}}, source: PrepareForCreate}
