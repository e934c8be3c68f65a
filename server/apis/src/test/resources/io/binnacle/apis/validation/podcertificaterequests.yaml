# Recorded from kube-apiserver 1.37.
kubernetes: '1.37'
base:
  apiVersion: certificates.k8s.io/v1
  kind: PodCertificateRequest
  metadata: {name: x, namespace: default}
  spec: {signerName: a.b/c, podName: p, podUID: '1', serviceAccountName: s, serviceAccountUID: '2', nodeName: 'n', nodeUID: '3', stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H}
create:
- change: {}
- change:
    /spec: {}
  errors: ['spec.signerName: Required value', 'spec.podName: Invalid value: "": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', 'spec.podUID: Invalid value: "": must not be empty', 'spec.serviceAccountName: Invalid value: "": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', 'spec.serviceAccountUID: Invalid value: "": must not be empty', 'spec.nodeName: Invalid value: "": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'',
      regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', 'spec.nodeUID: Invalid value: "": must not be empty', 'spec: Invalid value: exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set']
- change: {/spec/podName: P, /spec/nodeUID: uuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuuu}
  errors: ['spec.podName: Invalid value: "P": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character (e.g. ''example.com'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'')', 'spec.nodeUID: Too long: may not be more than 128 bytes']
- change: {/spec/signerName: a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.b/c}
  errors: ['spec.signerName: Too long: may not be more than 253 bytes']
- change: {/spec/maxExpirationSeconds: 3599}
  errors: ['spec.maxExpirationSeconds: Invalid value: 3599: must be in the range [3600, 7862400]']
- change: {/spec/maxExpirationSeconds: 3600}
- change: {/spec/maxExpirationSeconds: 7862400}
- change: {/spec/maxExpirationSeconds: 7862401}
  errors: ['spec.maxExpirationSeconds: Invalid value: 7862401: must be in the range [3600, 7862400]']
- change: {/spec/signerName: kubernetes.io/a, /spec/maxExpirationSeconds: 86401}
  errors: ['spec.maxExpirationSeconds: Invalid value: 86401: must be in the range [3600, 86400]']
- change: {/spec/signerName: a.kubernetes.io/a, /spec/maxExpirationSeconds: 86401}
  errors: ['spec.maxExpirationSeconds: Invalid value: 86401: must be in the range [3600, 86400]']
- change: {/spec/signerName: akubernetes.io/a, /spec/maxExpirationSeconds: 86401}
- change:
    /spec/unverifiedUserAnnotations: {A.b/C: v}
- change:
    /spec/unverifiedUserAnnotations: {a: v}
  errors: ['spec.unverifiedUserAnnotations: Invalid value: "a": must be a domain-prefixed key (such as "acme.io/foo")']
- change:
    /spec/unverifiedUserAnnotations: {? '' : v}
  errors: ['spec.unverifiedUserAnnotations: Required value']
- change:
    /spec/unverifiedUserAnnotations: {a.b/: v}
  errors: ['spec.unverifiedUserAnnotations: Invalid value: "a.b/": name part must be non-empty', 'spec.unverifiedUserAnnotations: Invalid value: "a.b/": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')']
- change: {/spec/stubPKCS10Request: eA==}
  errors: ['spec.stubPKCS10Request: Invalid value: must be a valid PKCS#10 CSR']
- change: {/spec/stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8HeA==}
  errors: ['spec.stubPKCS10Request: Invalid value: must be a valid PKCS#10 CSR']
- change: {/spec/stubPKCS10Request: MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8G}
  errors: ['spec.stubPKCS10Request: Invalid value: invalid signature']
- change: {/spec/stubPKCS10Request: MIGmMFcCAQAwADBOMBAGByqGSM49AgEGBSuBBAAhAzoABCTC60wp6dBIEOVdrN1AIeheuqtuHkYdpE5nKxA80bzOY3Bwqjpochxk5ggmahQJky0wODnjaFKaoAAwCgYIKoZIzj0EAwIDPwAwPAIcY8XNNPdNCJUWLgUrv6sjS0Pv2ZVQrhqHrbOICwIcXbexHk2aELAAYZYzZnH19Lag3f2b1gHx9rD5Tg==}
  errors: ['spec.stubPKCS10Request: Invalid value: "curve P-224": elliptic public keys must use curve P256, P384, or P521']
- change: {/spec/stubPKCS10Request: MIG6MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABGCnBxv8zKGS+HTkIgx4ck067mbO1S9JSRhN+72WsmNx9xAphQT5o60GB1zkhsmg0aIevLHlI1oPvxiBCiFqz+qgADAKBggqhkjOPQQDAgNIADBFAiASgqG/xdtNI9dwT2ne+ScETH9JcyeGyJ7iRs1QqeTVVgIhAJG8/gov64I49ck1OBdxlBr5ch9+PXdODNGdEjMUe0ai}
- change: {/spec/stubPKCS10Request: MIH4MH8CAQAwADB2MBAGByqGSM49AgEGBSuBBAAiA2IABFzMt09LgVSoOBHVnugs74hx9ZnfFVn6cvr7S6zM41f4SY/WUJ2Vv/UNR8/gGmBeeatdkUtkCrpNNz0SqsVoy5qArEPY0AwunePSZaNokHA7s+Hd/P5VB5a3W3z5UXiXB6AAMAoGCCqGSM49BAMCA2kAMGYCMQCc1mx42lVK1XIvIIYzsZkUBNNm5Yv1cC53iUAWkoHu9BqM7jRID7dCFqPioQM+wEMCMQCLJtbNQeN0FoN3Sx9V7SqxHR+r0JvV71FLKvE7XZnjzFhRZvPYVxYpCgVxsEXXB3k=}
- change: {/spec/stubPKCS10Request: MIIBQzCBpQIBADAAMIGbMBAGByqGSM49AgEGBSuBBAAjA4GGAAQAWYbx0RQedySur02tDt5/GINTrgje5bBkeTnNJXRgDoov8Ns/cNdOJuYmQUrhZEqp+aTcHNPLCqnEGw+nwQJJpr8AsvS6PWDeepPZh7GIm7/F7bf9iWa7ohdJoyS60NnAkx8AlTltCInEjHrOXRdAP4V/2lWm3VJHHIsE3SkNRo95SGCgADAKBggqhkjOPQQDAgOBjAAwgYgCQgC0nUpVkRsi/JhkN9In8a8pqWjusbAwRx+j+Qzq2vmXHskJScsYmKhIqWHUj/0OPELDYFBeLohTtJyDlxjJsAAfvAJCAMjfYPHCRbVsMavCzbgXVoeaQxC3apZgG4/4HzDBxH/A6xqIYjpGNxGa+qNEwWIGqBA/toKlDYa2LHaFTNpircdr}
- change: {/spec/stubPKCS10Request: MIG3MF8CAQAwADBWMBAGByqGSM49AgEGBSuBBAAKA0IABIctoc/cLKobAI2sV+otObV6sM2mHbUmkBzh0oQDP3Mp6/RrCecFbzwd8cSRaiIY3VnZSrQmlPGWWxdqtLipJ1igADAKBggqhkjOPQQDAgNIADBFAiEA06sfD7kJgaEVdfjD52Sm50WDj1iye21OPWahdy4rTwUCICXS+nWbRwtzyyRJw3qn7pBL2QKDP+t5BOG/kqpeogNB}
  errors: ['spec.stubPKCS10Request: Invalid value: must be a valid PKCS#10 CSR']
- change: {/spec/stubPKCS10Request: MIHKMEwCAQAwADBDMAUGAytlcQM6AMyDgWQgY7JZK1yF5LWfkZIyl1Yaopt6U/9qVHRp3hKV2YWSfHHWvQd6MJE3qj0xcj2VVpp5pa9YAKAAMAUGAytlcQNzAMnzPo0ZPAr+fwk4H9hk3fUhtuCKH1Fc8DlR8mAWBCJr2Df/BsTCj00gZ/5a4+5oL4RnW4WU4Bs7AKoZOpfcHTvZXfkXBNt2WbTu038PqxKdmI+YO/xYIClnPWspN97ULa4J+p2tIxQQv9wIGjjrwngkAA==}
  errors: ['spec.stubPKCS10Request: Invalid value: unknown public key type; supported types are Ed25519, ECDSA, and RSA']
- change: {/spec/stubPKCS10Request: MIICRTCCAS0CAQAwADCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAMFs2FAPlXFXvH45G7pyQOpnSNMlT1a+8At2pOTP51D5C7RdFVLOVF68oiu3Ns5PsPSghPThyMX0lcZb04iH1IOqd92UUjzmna4lPpd0I/mZUTPWjkk4011ve/vHPk9WyAohl7kMSQ+f07iqggcIfSl6IkycsuLc6Aps25GViohVv3W5sVUv6v62ZaBmVwB+8c6z8TNhPJD6s9AwCCJF90npDX1oTvhvD0K/xQ/EQbz7KAWscNJCv67PtQZfQR0j/KRXITqJETymDKdlGhAIh/Y4e44hdfTSf+q31ls/ly6ddSsAG6P1wIb48GuPUo7C6RB1VKmatKFJ8wcr/OoLEZMCAwEAAaAAMA0GCSqGSIb3DQEBCwUAA4IBAQBJcNhehGK+WKIYu5mORA4Zlf5CgEz3w+d5f8/2MyWiFtuiv4nlby/cZIumYoWYa2SkhxCVYZiNWvAs49BmMXrRREkVc0EIPFAN8P4L5QA/Dg5iFGCnezFjUqsjnP0CL2pCOYhdMgWOUN8iRTMx2OsjQPZqB1pZSM6SFuuyrqUcQdJhVEuMDzi6oOfn+c3TiJeG9DyvtWGo+AwsKDOXmwItiiFmFzgrjWGRCOlRC1g6BOmxv5YM8XcYBXpcIEvaCVzSviVES+/jTENCa+ojbWF/Yp/LEum2aZ8VHptVrdYfUGdHw9fXW659DtiYMknokEkOCTX55Ltq2vgWl4l6d3mr}
  errors: ['spec.stubPKCS10Request: Invalid value: "2048-bit modulus": RSA keys must have modulus size 3072 or 4096']
- change: {/spec/stubPKCS10Request: MIIDRTCCAa0CAQAwADCCAaIwDQYJKoZIhvcNAQEBBQADggGPADCCAYoCggGBAL5sbShag1c2ylIlKc/Du57WOYU3eGYPX6RR3JI2U2rh9k8ZFCyVxUuBf8KRRA0jUcSEgMb3J/tsu4I5roy49XeQg9uarjBK175LVdhKVX+01OLKj9lC8hZ9cjPJXwdWyl2lSFknB0i+ZV5h9TmPKpzD5r9W0OCmfWN5K/AZzLpDxhO8mF/rIDNgscm58R9Ei7NxguZXEst8xwCRjiF3kIJtWPyGu8CZEIklNgzevzi5VTOq52uhRYShZd4llbNi0ae0woeTFgyeopJQ85JstBjYFMwDFdOPtxGZ8l65cc/CswAmY9KtB4KJm0JOBxbmP75H+IGFfnGi5YfIhIjklIk4X+/4gTmfpSc3mokBJ4weLDo+/yisFZecDm8FkbQGbbs0MhVcQLNfDv9i6G2n8ksGjNFAmOTwLo2uTOD8KppwGyILi7GlP1MYQ+u3zr+2UMEjuQNDmCHcj/Bj7QEUxENiecXXmXdN52OKm5AYP7qwebSy6WdCreuIYqzr7zl0XQIDAQABoAAwDQYJKoZIhvcNAQELBQADggGBABOC53RrnyFw2VAb9cO+4mQX9w3BeyNeMBj80c/lRFurRDQ2AvPgXk8R/ZZR2ri0oyYWCXbdBjoRP1TtEuTiOzYhPNqsvTori+jLjSzL80FzQhWTdhIP0sk3CEB1WkcrA28n2Ye+9p9Tgr6exRWSL9ZbXB5aiUNo678q0E7pk9ROjXWsQBLBkdTPabUlxPIPUvjMywPyiJ9pfOt8ENlkV/ITJPeFSU1yJWvgz0y8wEJ83j2Vmbdc8dRvgbtPCXOjBoPYydItBkWjU3VFIv0hG0VcW1UYZ/q+A4dumkC4gm8Xq5oXvw1I22tR8V2NaBPBZjn9FGs4JMtvkCpnuainnwi+J40qxpTNcGm7VrLqjkN14W2W8AASgPNn2eAPgwN0SE6Wut9ikeeNXCOUgHvnLOudOk0moPgrjhHbM1AIuLtXIq3xE/IU9CRr89kVH4jHoPFdVvHuUQjpF+tVt//gU1rivJ5f9ccW/CDnhSiwCKlzA5gZBlotBQnT6JWVj1EGDg==}
update:
- change: {}
- change: {/spec/podName: q}
  errors: ['spec: Invalid value: {"SignerName":"a.b/c","PodName":"q","PodUID":"1","ServiceAccountName":"s","ServiceAccountUID":"2","NodeName":"n","NodeUID":"3","MaxExpirationSeconds":86400,"PKIXPublicKey":null,"ProofOfPossession":null,"StubPKCS10Request":"MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCLjL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H","UnverifiedUserAnnotations":null}: field is immutable']
