# Source of the rules: ValidateNetworkPolicy in pkg/apis/networking/validation of Kubernetes 1.36.
base:
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: x, namespace: default}
  spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 80}]}]}
create:
- change: {/spec/ingress/0/from/0/ipBlock/cidr: ""}
  errors: ["spec.ingress[0].from[0].ipBlock.cidr: Required value"]
- change: {/spec/ingress/0/from/0/ipBlock/cidr: 10.0.0.0}
  errors: ["spec.ingress[0].from[0].ipBlock.cidr: Invalid value: \"10.0.0.0\": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"]
- change: {/spec/ingress/0/from/0/ipBlock/cidr: 10.0.0.1/8}
  errors: ["spec.ingress[0].from[0].ipBlock.cidr: Invalid value: \"10.0.0.1/8\": must not have bits set beyond the prefix length"]
- change: {/spec/ingress/0/from/0/ipBlock/cidr: "::ffff:10.0.0.0/104"}
  errors: ["spec.ingress[0].from[0].ipBlock.cidr: Invalid value: \"::ffff:10.0.0.0/104\": must not have an IPv4-mapped IPv6 address"]
- change: {/spec/ingress/0/from/0/ipBlock/except: [10.0.0.0/8]}
  errors: ["spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: \"10.0.0.0/8\": must be a strict subset of `cidr`"]
- change: {/spec/ingress/0/from/0/ipBlock/except: [10.1.0.0/16]}
- change: {/spec/ingress/0/from/0/ipBlock/except: ["fd00::/64"]}
  errors: ["spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: \"fd00::/64\": must be a strict subset of `cidr`"]
- change: {/spec/ingress/0/from/0/podSelector: {}}
  errors: ["spec.ingress[0].from[0]: Forbidden: may not specify both ipBlock and another peer"]
- change: {/spec/ingress/0/from/0: {}}
  errors: ["spec.ingress[0].from[0]: Required value: must specify a peer"]
- change: {/spec/ingress/0/from/0: {podSelector: {}, namespaceSelector: {}}}
- change: {/spec/ingress/0/ports/0/port: 0}
  errors: ["spec.ingress[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive"]
- change: {/spec/ingress/0/ports/0/endPort: 70}
  errors: ["spec.ingress[0].ports[0].endPort: Invalid value: 80: must be greater than or equal to `port`"]
- change: {/spec/ingress/0/ports/0/endPort: 70000}
  errors: ["spec.ingress[0].ports[0].endPort: Invalid value: 70000: must be between 1 and 65535, inclusive"]
- change: {/spec/ingress/0/ports/0: {port: http, endPort: 90}}
  errors: ["spec.ingress[0].ports[0].endPort: Invalid value: 90: may not be specified when `port` is non-numeric"]
- change: {/spec/ingress/0/ports/0: {endPort: 90}}
  errors: ["spec.ingress[0].ports[0].endPort: Invalid value: 90: may not be specified when `port` is not specified"]
- change: {/spec/policyTypes: [X]}
  errors: ["spec.policyTypes[0]: Unsupported value: \"X\": supported values: \"Ingress\", \"Egress\""]
- change: {/spec/policyTypes: [Ingress, Egress, Ingress]}
  errors: ["spec.policyTypes: Invalid value: [\"Ingress\",\"Egress\",\"Ingress\"]: may not specify more than two policyTypes"]
- change: {/spec/egress: [{to: [{}], ports: [{protocol: X}]}]}
  errors:
  - "spec.egress[0].ports[0].protocol: Unsupported value: \"X\": supported values: \"TCP\", \"UDP\", \"SCTP\""
  - "spec.egress[0].to[0]: Required value: must specify a peer"
- kubernetes: "1.37"
  change: {/spec/ingress/0/from/0/ipBlock/cidr: "", /spec/policyTypes: [X]}
  errors:
  - "spec.policyTypes[0]: Unsupported value: \"X\": supported values: \"Ingress\", \"Egress\""
  - "spec.ingress[0].from[0].ipBlock.cidr: Required value"
- kubernetes: "1.37"
  change: {/spec/ingress/0/ports/0/endPort: 79}
  errors:
  - "spec.ingress[0].ports[0].endPort: Invalid value: 79: must be greater than or equal to `port`"
update:
- from: {/spec/ingress/0/from/0/ipBlock/cidr: 10.0.0.1/8}
  change: {/metadata/labels: {a: b}}
- kubernetes: "1.35"
  change: {/spec/ingress: [{from: [{}]}]}
  errors:
  - "spec.ingress[0].from[0]: Required value: must specify a peer"
  - "spec.ingress[0].from[0]: Required value: must specify a peer"
