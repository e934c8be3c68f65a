# Recorded from kube-apiserver 1.37.
kubernetes: '1.37'
base:
  apiVersion: certificates.k8s.io/v1
  kind: ClusterTrustBundle
  metadata: {name: x}
  spec:
    trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
create:
- change: {}
- change: {/metadata/name: 'a:b'}
  errors: ['metadata.name: Invalid value: "a:b": ClusterTrustBundle without signer name must not have ":" in its name']
- change: {/metadata/name: X}
  errors: ['metadata.name: Invalid value: "X": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')']
- change: {/spec/signerName: a.b/c}
  errors: ['metadata.name: Invalid value: "x": ClusterTrustBundle for signerName a.b/c must be named with prefix a.b:c:']
- change: {/spec/signerName: a.b/c, /metadata/name: 'a.b:c:x'}
- change: {/spec/signerName: a.b/c, /metadata/name: 'a.b:c:X'}
  errors: ['metadata.name: Invalid value: "a.b:c:X": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')']
- change: {/spec/signerName: a, /metadata/name: 'a:x'}
  errors: ['spec.signerName: Invalid value: "a": must be a fully qualified domain and path of the form ''example.com/signer-name''']
- change: {/spec/signerName: a.b/c, /metadata/name: 'a.b:c:x', /metadata/generateName: 'a.b:c:x-'}
- change: {/metadata/generateName: 'a:'}
  errors: ['metadata.generateName: Invalid value: "a:": ClusterTrustBundle without signer name must not have ":" in its name']
- change: {/spec/trustBundle: ''}
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": at least one trust anchor must be provided']
- change: {/spec/trustBundle: text}
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": at least one trust anchor must be provided']
- change:
    /spec/trustBundle: |
      text
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWIwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFiMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EAZfu+aqatgUhQKvmlO4M/Eqjteje47v3bglKS2jLA7ukVGzuo
      A+u9RndL2pY6YeOiSqIaPZfJbKSoubHfx67KCw==
      -----END CERTIFICATE-----
- change:
    /spec/trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWIwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFiMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EAZfu+aqatgUhQKvmlO4M/Eqjteje47v3bglKS2jLA7ukVGzuo
      A+u9RndL2pY6YeOiSqIaPZfJbKSoubHfx67KCw==
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": duplicate trust anchor (indices [0 2])']
- change:
    /spec/trustBundle: |
      -----BEGIN PRIVATE KEY-----
      YQ==
      -----END PRIVATE KEY-----
      -----BEGIN CERTIFICATE-----
      YQ==
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHWMIGJoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEDAOMAwGA1UdEwEB/wQCMAAw
      BQYDK2VwA0EAqfWv2JVogw8aOB8Kl0U5PTDi6QLh/PFdZOdVy8bubvkEPazTDSkW
      uFpRhhxRH2paCQKclWcHdTq9HG40UOheAw==
      -----END CERTIFICATE-----
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": entry 0 has bad block type: PRIVATE KEY', 'spec.trustBundle: Invalid value: "<value omitted>": entry 1 does not parse as X.509', 'spec.trustBundle: Invalid value: "<value omitted>": entry 2 does not have the CA bit set', 'spec.trustBundle: Invalid value: "<value omitted>": entry 3 does not have the CA bit set']
- change:
    /spec/trustBundle: |
      -----BEGIN CERTIFICATE-----
      A: b

      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": entry 0 has PEM block headers']
update:
- change:
    /spec/trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWIwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFiMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EAZfu+aqatgUhQKvmlO4M/Eqjteje47v3bglKS2jLA7ukVGzuo
      A+u9RndL2pY6YeOiSqIaPZfJbKSoubHfx67KCw==
      -----END CERTIFICATE-----
- change:
    /spec/trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
  errors: ['spec.trustBundle: Invalid value: "<value omitted>": entry 0 does not have the CA bit set']
- change: {/spec/signerName: a.b/c}
  errors: ['metadata.name: Invalid value: "x": ClusterTrustBundle for signerName a.b/c must be named with prefix a.b:c:', 'spec.signerName: Invalid value: "a.b/c": field is immutable']
