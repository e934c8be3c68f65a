# Source of the rules: ValidateServiceCreate, ValidateServiceUpdate, ValidateServiceStatusUpdate and
# ValidateServiceClusterIPsRelatedFields in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: Service
  metadata: {name: x, namespace: default}
  spec: {type: ClusterIP, clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1], ipFamilies: [IPv4], ipFamilyPolicy: SingleStack, ports: [{name: http, port: 80}]}
create:
- change: {}
- change: {/spec/ports: []}
  errors: ["spec.ports: Required value"]
- change: {/spec/ports: [], /spec/clusterIP: None, /spec/clusterIPs: [None]}
- change: {/spec/ports/0/port: 0, /spec/ports/0/targetPort: 1}
  errors: ["spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive"]
- change: {/spec/ports/0/port: 65536, /spec/ports/0/targetPort: 1}
  errors: ["spec.ports[0].port: Invalid value: 65536: must be between 1 and 65535, inclusive"]
- change: {/spec/ports/0/targetPort: 70000}
  errors: ["spec.ports[0].targetPort: Invalid value: 70000: must be between 1 and 65535, inclusive"]
- change: {/spec/ports/0/targetPort: "80"}
  errors: ["spec.ports[0].targetPort: Invalid value: \"80\": must contain at least one letter (a-z)"]
- change: {/spec/ports/0/targetPort: a-very-long-port}
  errors: ["spec.ports[0].targetPort: Invalid value: \"a-very-long-port\": must be no more than 15 characters"]
- change: {/spec/ports/0/targetPort: -a--b}
  errors:
  - "spec.ports[0].targetPort: Invalid value: \"-a--b\": must not contain consecutive hyphens"
  - "spec.ports[0].targetPort: Invalid value: \"-a--b\": must not begin or end with a hyphen"
- change: {/spec/ports/0/protocol: X}
  errors: ["spec.ports[0].protocol: Unsupported value: \"X\": supported values: \"SCTP\", \"TCP\", \"UDP\""]
- change: {/spec/ports/-: {port: 81}}
  errors: ["spec.ports[1].name: Required value"]
- change: {/spec/ports/-: {name: http, port: 81}}
  errors: ["spec.ports[1].name: Duplicate value: \"http\""]
- change: {/spec/ports/0/name: a.b}
  errors: ["spec.ports[0].name: Invalid value: \"a.b\": must not contain dots"]
- change: {/spec/ports/-: {name: b, port: 80}}
  errors: ["spec.ports[1]: Duplicate value: {\"Name\":\"\",\"Protocol\":\"TCP\",\"AppProtocol\":null,\"Port\":80,\"TargetPort\":0,\"NodePort\":0}"]
- change: {/spec/ports/-: {name: b, port: 80, protocol: UDP}}
- change: {/spec/ports/0/nodePort: 30000}
  errors: ["spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'"]
- change: {/spec/type: NodePort, /spec/ports/0/nodePort: 30000, /spec/ports/-: {name: b, port: 81, nodePort: 30000}}
  errors: ["spec.ports[1].nodePort: Duplicate value: 30000"]
- change: {/spec/type: Nope}
  errors: ["spec.type: Unsupported value: \"Nope\": supported values: \"ClusterIP\", \"ExternalName\", \"LoadBalancer\", \"NodePort\""]
- change: {/spec/type: NodePort, /spec/clusterIP: None, /spec/clusterIPs: [None]}
  errors: ["spec.clusterIPs[0]: Invalid value: \"None\": may not be set to 'None' for NodePort services"]
- change: {/spec/type: LoadBalancer, /spec/clusterIP: None, /spec/clusterIPs: [None]}
  errors: ["spec.clusterIPs[0]: Invalid value: \"None\": may not be set to 'None' for LoadBalancer services"]
- change: {/spec/type: ExternalName}
  errors:
  - "spec.clusterIPs: Forbidden: may not be set for ExternalName services"
  - "spec.ipFamilies: Forbidden: may not be set for ExternalName services"
  - "spec.ipFamilyPolicy: Forbidden: may not be set for ExternalName services"
  - "spec.externalName: Required value"
- change: {/spec: {type: ExternalName, externalName: a.example.com.}}
- change: {/spec: {type: ExternalName, externalName: .}}
  errors: ["spec.externalName: Required value"]
- change: {/spec/sessionAffinity: X}
  errors: ["spec.sessionAffinity: Unsupported value: \"X\": supported values: \"ClientIP\", \"None\""]
- change: {/spec/sessionAffinity: ClientIP, /spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 0}}}
  errors: ["spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 0: must be greater than 0 and less than 86400"]
- change: {/spec/sessionAffinity: ClientIP, /spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 86401}}}
  errors: ["spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 86401: must be greater than 0 and less than 86400"]
- change: {/spec/clusterIPs: null}
  errors: ["spec.clusterIPs: Required value"]
- change: {/spec/clusterIP: null}
  errors: ["spec.clusterIPs: Invalid value: [\"10.0.0.1\"]: must be empty when `clusterIP` is not specified"]
- change: {/spec/clusterIP: 10.0.0.2}
  errors: ["spec.clusterIPs: Invalid value: [\"10.0.0.1\"]: first value must match `clusterIP`"]
- change: {/spec/clusterIP: 10.0.0.01, /spec/clusterIPs/0: 10.0.0.01}
  errors: ["spec.clusterIPs[0]: Invalid value: \"10.0.0.01\": must not have leading 0s"]
- change: {/spec/clusterIP: "::ffff:10.0.0.1", /spec/clusterIPs/0: "::ffff:10.0.0.1"}
  errors: ["spec.clusterIPs[0]: Invalid value: \"::ffff:10.0.0.1\": must not be an IPv4-mapped IPv6 address"]
- change: {/spec/clusterIPs/-: 10.0.0.2}
  errors: ["spec.clusterIPs: Invalid value: [\"10.0.0.1\",\"10.0.0.2\"]: may specify no more than one IP for each IP family"]
- change: {/spec/clusterIPs/-: "fd00::1", /spec/ipFamilies/-: IPv6}
- change: {/spec/clusterIP: "fd00::1", /spec/clusterIPs/0: "fd00::1"}
  errors: ["spec.clusterIPs[0]: Invalid value: \"fd00::1\": expected an IPv4 value as indicated by `ipFamilies[0]`"]
- change: {/spec/ipFamilies/0: IPv6}
  errors: ["spec.clusterIPs[0]: Invalid value: \"10.0.0.1\": expected an IPv6 value as indicated by `ipFamilies[0]`"]
- change: {/spec/ipFamilies/-: IPv4}
  errors: ["spec.ipFamilies[1]: Duplicate value: \"IPv4\""]
- change: {/spec/ipFamilies/-: IPv5}
  errors: ["spec.ipFamilies[1]: Unsupported value: \"IPv5\": supported values: \"IPv4\", \"IPv6\""]
- change: {/spec/clusterIP: None, /spec/clusterIPs: [None, 10.0.0.1]}
  errors: ["spec.clusterIPs: Invalid value: [\"None\",\"10.0.0.1\"]: 'None' must be the first and only value"]
- change: {/spec/externalIPs: [169.254.0.1]}
  from: {/spec/externalTrafficPolicy: Cluster}
  errors: ["spec.externalIPs[0]: Invalid value: \"169.254.0.1\": may not be in the link-local range (169.254.0.0/16, fe80::/10)"]
- change: {/spec/externalIPs: [0.0.0.0, 224.0.0.5, 1.2.3]}
  from: {/spec/externalTrafficPolicy: Cluster}
  errors:
  - "spec.externalIPs[0]: Invalid value: \"0.0.0.0\": may not be unspecified (0.0.0.0)"
  - "spec.externalIPs[1]: Invalid value: \"224.0.0.5\": may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"
  - "spec.externalIPs[2]: Invalid value: \"1.2.3\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
- change: {/spec/loadBalancerSourceRanges: [10.0.0.1/8, x]}
  errors:
  - "spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer'"
  - "spec.LoadBalancerSourceRanges[0]: Invalid value: \"10.0.0.1/8\": must not have bits set beyond the prefix length"
  - "spec.LoadBalancerSourceRanges[1]: Invalid value: \"x\": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
- change: {/spec/loadBalancerClass: a/b}
  errors: ["spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'"]
- change: {/spec/type: LoadBalancer, /spec/externalTrafficPolicy: X}
  errors: ["spec.externalTrafficPolicy: Unsupported value: \"X\": supported values: \"Cluster\", \"Local\""]
- change: {/spec/type: LoadBalancer, /spec/externalTrafficPolicy: Local}
  errors: ["spec.healthCheckNodePort: Required value"]
- change: {/spec/healthCheckNodePort: 30001}
  errors: ["spec.healthCheckNodePort: Invalid value: 30001: may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"]
- change: {/spec/internalTrafficPolicy: X}
  errors: ["spec.internalTrafficPolicy: Unsupported value: \"X\": supported values: \"Cluster\", \"Local\""]
- change: {/spec/trafficDistribution: PreferSameNode}
- change: {/metadata/annotations: {service.kubernetes.io/topology-mode: Auto, service.kubernetes.io/topology-aware-hints: "Off"}}
  errors: ["metadata.annotations[service.kubernetes.io/topology-mode]: Invalid value: \"Auto\": must match annotations[service.kubernetes.io/topology-aware-hints] when both are specified"]
update:
- change: {/spec/clusterIP: 10.0.0.2, /spec/clusterIPs/0: 10.0.0.2}
  errors: ["spec.clusterIPs[0]: Invalid value: [\"10.0.0.2\"]: may not change once set"]
# What is wrong with the addresses is told before anything else, and alone.
- change: {/spec/ipFamilies/0: IPv6}
  errors:
  - "spec.clusterIPs[0]: Invalid value: \"10.0.0.1\": expected an IPv6 value as indicated by `ipFamilies[0]`"
- change: {/spec/clusterIPs/-: "fd00::1", /spec/ipFamilies/-: IPv6}
- from: {/spec/clusterIPs/-: "fd00::1", /spec/ipFamilies/-: IPv6, /spec/ipFamilyPolicy: PreferDualStack}
  change: {/spec/clusterIPs: [10.0.0.1], /spec/ipFamilies: [IPv4]}
  errors:
  - "spec.ipFamilyPolicy: Invalid value: \"PreferDualStack\": must be set to 'SingleStack' when releasing the secondary clusterIP"
  - "spec.ipFamilyPolicy: Invalid value: \"PreferDualStack\": must be set to 'SingleStack' when releasing the secondary ipFamily"
- from: {/spec/type: LoadBalancer, /spec/loadBalancerClass: a/b}
  change: {/spec/loadBalancerClass: a/c}
  errors: ["spec.loadBalancerClass: Invalid value: \"a/c\": may not change once set"]
- from: {/spec/type: LoadBalancer, /spec/externalTrafficPolicy: Local, /spec/healthCheckNodePort: 30001}
  change: {/spec/healthCheckNodePort: 30002}
  errors: ["spec.healthCheckNodePort: Forbidden: field is immutable"]
status:
- change: {/status/loadBalancer/ingress: [{ip: 1.2.3.4}]}
  errors: ["status.loadBalancer.ingress: Forbidden: may only be used when `spec.type` is 'LoadBalancer'"]
- from: {/spec/type: LoadBalancer}
  change: {/status/loadBalancer/ingress: [{ip: x, ipMode: VIP}, {hostname: a, ipMode: VIP}, {hostname: 1.2.3.4}]}
  errors:
  - "status.loadBalancer.ingress[0].ip: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "status.loadBalancer.ingress[1].ipMode: Forbidden: may not be specified when `ip` is not set"
  - "status.loadBalancer.ingress[2].hostname: Invalid value: \"1.2.3.4\": must be a DNS name, not an IP address"
- from: {/spec/type: LoadBalancer}
  change: {/status/loadBalancer/ingress: [{ip: 1.2.3.4, ipMode: X}]}
  errors: ["status.loadBalancer.ingress[0].ipMode: Unsupported value: \"X\": supported values: \"Proxy\", \"VIP\""]
