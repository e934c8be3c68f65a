# What node.txt and writes.txt are about.
- {apiVersion: v1, kind: Namespace, metadata: {name: a}}
- {apiVersion: v1, kind: Namespace, metadata: {name: b}}
- {apiVersion: v1, kind: Node, metadata: {name: n1}}
- {apiVersion: v1, kind: Node, metadata: {name: n2}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, namespace: a}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: admin, namespace: a}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: a}
  spec:
    nodeName: n1
    serviceAccountName: runner
    containers: [{name: c, image: i}]
    volumes: &volumes
    - {name: v, projected: {sources: [{podCertificate: {signerName: example.com/a, keyType: ED25519, keyPath: k}}]}}
- apiVersion: v1
  kind: Pod
  metadata: {name: elsewhere, namespace: a}
  spec:
    nodeName: n2
    serviceAccountName: runner
    containers: [{name: c, image: i}]
    volumes: *volumes
- apiVersion: v1
  kind: Pod
  metadata: {name: mirror, namespace: a, annotations: {kubernetes.io/config.mirror: m}}
  spec:
    nodeName: n1
    serviceAccountName: runner
    containers: [{name: c, image: i}]
    volumes: *volumes
- apiVersion: v1
  kind: Pod
  metadata: {name: orphan, namespace: a}
  spec:
    nodeName: n1
    serviceAccountName: gone
    containers: [{name: c, image: i}]
    volumes: *volumes
- apiVersion: certificates.k8s.io/v1
  kind: PodCertificateRequest
  metadata: {name: own, namespace: a}
  spec:
    signerName: example.com/a
    podName: web
    podUID: "1"
    serviceAccountName: runner
    serviceAccountUID: "2"
    nodeName: n1
    nodeUID: "3"
    stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: further-signer}
  rules:
  - {apiGroups: [certificates.k8s.io], resources: ["example.com:granted"], resourceNames: [runner], verbs: [request-serviceaccounts-podcertificate-signer]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: further-signer}
  roleRef: {kind: ClusterRole, name: further-signer}
  subjects: [{kind: User, name: "system:node:n1"}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: writer}
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [podcertificaterequests, podcertificaterequests/status, clustertrustbundles], verbs: ["*"]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: writer}
  roleRef: {kind: ClusterRole, name: writer}
  subjects: [{kind: User, name: "writer"}, {kind: User, name: "signer"}, {kind: User, name: "domain"}, {kind: User, name: "system:node:trusted"}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: signer}
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [example.com/a], verbs: [sign, attest]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: signer}
  roleRef: {kind: ClusterRole, name: signer}
  subjects: [{kind: User, name: "signer"}, {kind: User, name: "system:node:trusted"}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: domain}
  rules:
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [example.com/*], verbs: [sign, attest]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: domain}
  roleRef: {kind: ClusterRole, name: domain}
  subjects: [{kind: User, name: "domain"}]
