# Recorded from kube-apiserver 1.37.
kubernetes: '1.37'
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default}
  spec:
    containers:
    - {name: c, image: i}
    volumes:
    - name: v
      projected: {}
create:
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, name: x}
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, name: 'a.b:c:x'}
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle: Required value: either name or signerName must be specified']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, name: ''}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.name: Required value: must be a valid object name', 'spec.volumes[0].projected.sources[0].clusterTrustBundle.name: Invalid value: "": not a valid clustertrustbundlename: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, name: 'a:X'}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.name: Invalid value: "a:X": not a valid clustertrustbundlename: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, name: x, signerName: a.b/c}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle: Invalid value: {"Name":"x","SignerName":"a.b/c","LabelSelector":null,"Optional":null,"Path":"p","User":null}: only one of name and signerName may be used']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle:
        path: p
        name: x
        labelSelector:
          matchLabels: {a: b}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.labelSelector: Invalid value: {"matchLabels":{"a":"b"}}: labelSelector must be unset if name is specified']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: p, signerName: ''}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.signerName: Required value: must be a valid signer name', 'spec.volumes[0].projected.sources[0].clusterTrustBundle.signerName: Required value']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle:
        path: p
        signerName: a.b/c
        labelSelector: {}
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle:
        path: p
        signerName: a
        labelSelector:
          matchLabels: {a: '-'}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.signerName: Invalid value: "a": must be a fully qualified domain and path of the form ''example.com/signer-name''', 'spec.volumes[0].projected.sources[0].clusterTrustBundle.labelSelector.matchLabels: Invalid value: "-": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: '', name: x}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.path: Required value']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: ../p, name: x}
  errors: ['spec.volumes[0].projected.sources[0].clusterTrustBundle.path: Invalid value: "../p": must not contain ''..''']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k}
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: '', keyType: '', keyPath: ''}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.signerName: Required value', 'spec.volumes[0].projected.sources[0].podCertificate.keyType: Unsupported value: "": supported values: "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"', 'spec.volumes[0].projected.sources[0].podCertificate: Required value: specify at least one of credentialBundlePath, keyPath, and certificateChainPath']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: a.b/c, keyType: RSA2048, keyPath: k}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.keyType: Unsupported value: "RSA2048": supported values: "RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, maxExpirationSeconds: 3599}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.maxExpirationSeconds: Invalid value: 3599: if provided, maxExpirationSeconds must be >= 3600']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, maxExpirationSeconds: 7862401}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.maxExpirationSeconds: Invalid value: 7862401: if provided, maxExpirationSeconds must be <= 7862400']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: kubernetes.io/a, keyType: ED25519, keyPath: k, maxExpirationSeconds: 86401}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.maxExpirationSeconds: Invalid value: 86401: if provided, maxExpirationSeconds must be <= 86400']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate:
        signerName: a.b/c
        keyType: ED25519
        keyPath: k
        userAnnotations: {a: b}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.userAnnotations: Invalid value: "a": must be a domain-prefixed key (such as "acme.io/foo")']
- change:
    /spec/volumes/0/projected/sources:
    - podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k, certificateChainPath: k, credentialBundlePath: /b}
  errors: ['spec.volumes[0].projected.sources[0].podCertificate.credentialBundlePath: Invalid value: "/b": must be a relative path', 'spec.volumes[0].projected: Invalid value: "k": conflicting duplicate paths']
- change:
    /spec/volumes/0/projected/sources:
    - clusterTrustBundle: {path: k, name: x}
      podCertificate: {signerName: a.b/c, keyType: ED25519, keyPath: k}
  errors: ['spec.volumes[0].projected: Invalid value: "k": conflicting duplicate paths', 'spec.volumes[0].projected.sources[0]: Forbidden: may not specify more than 1 volume type per source']
