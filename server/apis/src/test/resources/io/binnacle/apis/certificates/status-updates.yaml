# Recorded from kube-apiserver 1.37 at the time `now`. In errors, CHAIN stands for the quoted certificate chain.
now: '2026-12-30T08:36:54Z'
spec: {signerName: a.b/c, podName: p, podUID: '1', serviceAccountName: s, serviceAccountUID: '2', nodeName: 'n', nodeUID: '3', stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H, maxExpirationSeconds: 86400}
rows:
- status: {}
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: &id001 |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA4RZmuKreCzaMXIcuNvD1IlFFOVLYqBK4yw+g4OX4V3G6OCNE
      ZztJWKvHeWrMuLnLrtq1JtJG5Iq5n5EzuDNLAw==
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
- status:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
- status:
    conditions:
    - {type: Failed, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
- status:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    notBefore: '2026-12-30T08:36:54Z'
  errors: ['status: Invalid value: non-condition status fields must be empty when denying or failing the PodCertificateRequest']
- status: {certificateChain: x}
  errors: ['status: Invalid value: status is immutable unless transitioning to "Issued", "Denied", or "Failed"']
- status:
    conditions:
    - {type: Other, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  errors: ['status.conditions.[0].type: Unsupported value: "Other": supported values: "Issued", "Denied", "Failed"']
- status:
    conditions:
    - {type: Denied, status: 'False', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  errors: ['status.conditions.[0].status: Unsupported value: "False": supported values: "True"']
- status:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    - {type: Failed, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  errors: ['status.conditions.[1].type: Invalid value: "Failed": There may be at most one condition with type "Issued", "Denied", or "Failed"']
- status:
    conditions:
    - {type: Denied, status: 'True'}
  errors: ['status.conditions[0].lastTransitionTime: Required value', 'status.conditions[0].reason: Required value']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: "": issued certificate chain must contain at least one certificate']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN PRIVATE KEY-----
      YQ==
      -----END PRIVATE KEY-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: CHAIN: issued certificate chain must consist entirely of CERTIFICATE PEM blocks']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      YQ==
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: CHAIN: leaf certificate does not parse as valid X.509']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQDIbQGt
      iy+2lLIv9g48nZ5+2Q21YEdyt0RQ1AkTuanLrzAFBgMrZXADQQA/qTBw89kZ31Fo
      F+5YpGqiDvtnFfoUqqPTfbCm1e9cJ0BwPDHCrAqKOWlis0NOBIdbm/aiAVrcWtyY
      kNQf1qwA
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: CHAIN: leaf certificate was not issued to the requested public key']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
      -----BEGIN PRIVATE KEY-----
      YQ==
      -----END PRIVATE KEY-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: CHAIN: issued certificate chain must consist entirely of CERTFICATE PEM blocks']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCcOwa1TWuxWvMd
      UpRSInw4oXqs2IxhVZM1cEupWqj0y7qGMdBMQDqXXWykV39KuvT7tPdVV7jV7691
      cAgJRMoL
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      YQ==
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: CHAIN: intermediate certificate does not parse as valid X.509']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHfMIGSoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjGTAXMBUGA1UdEQQOMAyCAIIF
      LmEuLmKBAWEwBQYDK2VwA0EAp/OaOEPCACxvAwBnAJAxmWHR65ScViyo/MjgUVfs
      aDu04RboKfZT3ZOmjWw/pox+aaP32VhzzG66UMmwADaUDQ==
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: "": leaf certificate should not contain empty DNSName', 'status.certificateChain: Invalid value: ".a..b": leaf certificate''s DNSName should not contain ''..''', 'status.certificateChain: Invalid value: ".a..b": leaf certificate''s DNSName should not start or end with ''.''', 'status.certificateChain: Invalid value: "a": leaf certificate should not contain invalid EmailAddress']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHfMIGSoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYxMjMwMDgz
      NjU0WhcNMjYxMjMwMDkzNjU0WjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjGTAXMBUGA1UdEQQOMAyCA2Eu
      YoEFYUBiLmMwBQYDK2VwA0EAolrEYElHCIWMZgWfvU8dHXn3TdlhjJA7xYRwxwU4
      D7gn6aFEfM5owrkT6AfEvLrM6FIYAKB60DKFnwXiZW/VBg==
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
  errors: ['status.notBefore: Required value: must be present and consistent with the issued certificate', 'status.notAfter: Required value: must be present and consistent with the issued certificate', 'status.beginRefreshAt: Required value: must be present and in the range [notbefore+10min, notafter-10min]']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:37:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.notBefore: Invalid value: "2026-12-30T08:37:54Z": must be set to the NotBefore time encoded in the leaf certificate']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:37:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.notAfter: Invalid value: "2026-12-30T09:37:54Z": must be set to the NotAfter time encoded in the leaf certificate']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODMw
      NTRaFw0yNjEyMzAwOTM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQAY9naprT7Qx0UZ
      Of4UKZ2cJ42ynJ9bl59GEmZ/pAMgNDMcgrffbAlmF7IP3BgdQsyV8pA5cjimqJ2P
      bRSZ/scM
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:30:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.notBefore: Invalid value: "2026-12-30T08:30:54Z": must be set to within 5 minutes of kube-apiserver''s current time']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODQz
      NTRaFw0yNjEyMzAwOTQ2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCygNlCJXFj/KjH
      G+Wx9FIA3Ui7nHnVslWIo0xDSdlKmZq/dQHEA4hDP6y0SgkdxlbpPLhqXSC8p2cS
      CevG1sMN
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:43:54Z'
    notAfter: '2026-12-30T09:46:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.notBefore: Invalid value: "2026-12-30T08:43:54Z": must be set to within 5 minutes of kube-apiserver''s current time']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzAwOTM1NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQDAISdHMNbp2Cwa
      jsxAn+MFBdg1bPo1koD9qtJHfDhzIgw53ZcuV5Tz6NwTvoQkYs+HF6AekzxBqbyK
      aHzPEG4L
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:35:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: 3540000000000: leaf certificate lifetime must be >= 1 hour']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzEwODM2NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQCNaelmFPbbKBZ9
      tgxF9T91rS5yTYhIh/YAGYFKKahnOW7GwW0FlZKKypqX8kh2Pwiem+jC84tdHi39
      2QOegdYO
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-31T08:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: |
      -----BEGIN CERTIFICATE-----
      MIHDMHegAwIBAgIBATAFBgMrZXAwDDEKMAgGA1UEAwwBYTAeFw0yNjEyMzAwODM2
      NTRaFw0yNjEyMzEwODM3NTRaMAwxCjAIBgNVBAMMAWEwKjAFBgMrZXADIQCDIKUZ
      d9jDjKikknxnDfWCHkSXYZReFenvsmoVCdIw6jAFBgMrZXADQQDGKpe36uuaAwqd
      KhIgt+D4OcEWi1Ao2pyZ6VZiFonYCWc4/VfbvwQPxylgxdYK8bFsMkpVTCS48UAF
      W9E+4pIL
      -----END CERTIFICATE-----
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-31T08:37:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status.certificateChain: Invalid value: 86460000000000: leaf certificate lifetime must be <= spec.maxExpirationSeconds (86400)']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T08:45:54Z'
  errors: ['status.beginRefreshAt: Invalid value: "2026-12-30T08:45:54Z": must be at least 10 minutes after status.notBefore']
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T08:46:54Z'
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:26:54Z'
- status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:27:54Z'
  errors: ['status.beginRefreshAt: Invalid value: "2026-12-30T09:27:54Z": must be at least 10 minutes before status.notAfter']
- stored:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  status:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
- stored:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  status: {}
  errors: ['status: Invalid value: immutable after PodCertificateRequest is issued, denied, or failed']
- stored:
    conditions:
    - {type: Denied, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
  status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  errors: ['status: Invalid value: immutable after PodCertificateRequest is issued, denied, or failed']
- stored:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:06:54Z'
  status:
    conditions:
    - {type: Issued, status: 'True', reason: R, message: '', lastTransitionTime: '2026-12-30T08:36:54Z'}
    certificateChain: *id001
    notBefore: '2026-12-30T08:36:54Z'
    notAfter: '2026-12-30T09:36:54Z'
    beginRefreshAt: '2026-12-30T09:07:54Z'
  errors: ['status: Invalid value: immutable after PodCertificateRequest is issued, denied, or failed']
