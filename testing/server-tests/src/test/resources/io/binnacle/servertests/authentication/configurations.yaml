apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "http://a?b#c", audiences: []}
  claimMappings: {username: {claim: sub, expression: claims.sub}}
---
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "https://here", audiences: [a, b, a, ""], discoveryURL: "https://here/"}
  claimMappings: {username: {claim: sub}, uid: {claim: a, expression: b}, groups: {expression: "claims.x +", prefix: p}}
---
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "https://u:p@a", audiences: [a], audienceMatchPolicy: All, certificateAuthority: zzz}
  claimMappings: {username: {claim: sub, prefix: ""}, extra: [{key: "a.k8s.io/x", valueExpression: "1"}, {key: "A.com/x y", valueExpression: ""}, {key: "", valueExpression: "1"}]}
  claimValidationRules: [{claim: a, expression: b}, {}, {claim: a, message: m}, {claim: a}, {expression: "claims.a", requiredValue: r}, {expression: "claims.a"}]
  userValidationRules: [{expression: ""}, {expression: "user.x == 1"}, {expression: "user.username"}, {expression: "claims.a"}]
---
apiVersion: apiserver.config.k8s.io/v1beta1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "https://a", audiences: [a], discoveryURL: "https://d"}
  claimMappings: {username: {claim: sub, prefix: ""}}
- issuer: {url: "https://a", audiences: [a], discoveryURL: "https://d", egressSelectorType: foo}
  claimMappings: {username: {claim: sub, prefix: ""}}
anonymous: {enabled: false, conditions: [{path: /a}]}
---
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "https://a", audiences: [a]}
  claimMappings: {username: {expression: "claims.email + string(claims.?email_verified.orValue(false))"}, groups: {expression: "claims.roles.filter(r, r != '')"}}
---
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "https://a", audiences: [a]}
  claimMappings: {username: {expression: "claims.email"}}
  claimValidationRules: [{expression: "claims.email_verified == true"}, {expression: "has(claims.x) && claims.y in ['a']"}]
