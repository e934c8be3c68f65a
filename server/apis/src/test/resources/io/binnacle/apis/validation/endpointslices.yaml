# Source of the rules: ValidateEndpointSlice in pkg/apis/discovery/validation of Kubernetes 1.36.
base:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata: {name: x, namespace: default}
  addressType: IPv4
  endpoints: [{addresses: [10.0.0.1]}]
  ports: [{port: 80}]
create:
- change: {/addressType: X}
  errors: ["addressType: Unsupported value: \"X\": supported values: \"FQDN\", \"IPv4\", \"IPv6\""]
- change: {/ports/-: {port: 81}}
  errors: ["ports[1].name: Duplicate value: \"\""]
- change: {/endpoints/0/addresses: []}
  errors: ["endpoints[0].addresses: Required value: must contain at least 1 address"]
- change: {/endpoints/0/addresses/0: "fd00::1"}
  errors: ["endpoints[0].addresses: Invalid value: \"fd00::1\": must be an IPv4 address"]
- change: {/endpoints/0/addresses/0: 127.0.0.1}
  errors: ["endpoints[0].addresses[0]: Invalid value: \"127.0.0.1\": may not be in the loopback range (127.0.0.0/8, ::1/128)"]
- change: {/addressType: IPv6, /endpoints/0/addresses/0: "fd00:0::1"}
  errors: ["endpoints[0].addresses[0]: Invalid value: \"fd00:0::1\": must be in canonical form (\"fd00::1\")"]
- change: {/addressType: IPv6}
  errors: ["endpoints[0].addresses: Invalid value: \"10.0.0.1\": must be an IPv6 address"]
- change: {/addressType: FQDN, /endpoints/0/addresses/0: a}
  errors: ["endpoints[0].addresses[0]: Invalid value: \"a\": should be a domain with at least two segments separated by dots"]
- change: {/endpoints/0/hostname: a.b}
  errors: ["endpoints[0].hostname: Invalid value: \"a.b\": must not contain dots"]
- change: {/endpoints/0/hints: {forZones: [{name: a}, {name: a}]}}
  errors: ["endpoints[0].hints.forZones[1].name: Duplicate value: \"a\""]
- kubernetes: "1.37"
  change: {/addressType: X, /endpoints/0/addresses: [], /ports/0/protocol: X}
  errors:
  - "ports[0].protocol: Unsupported value: \"X\": supported values: \"SCTP\", \"TCP\", \"UDP\""
  - "addressType: Unsupported value: \"X\": supported values: \"FQDN\", \"IPv4\", \"IPv6\""
  - "endpoints[0].addresses: Required value"
update:
- change: {/addressType: FQDN, /endpoints/0/addresses/0: a.b}
  errors: ["addressType: Invalid value: \"FQDN\": field is immutable"]
- kubernetes: "1.37"
  change: {/addressType: X}
  errors:
  - "addressType: Unsupported value: \"X\": supported values: \"FQDN\", \"IPv4\", \"IPv6\""
  - "addressType: Invalid value: null: field is immutable"
- kubernetes: "1.37"
  change: {/addressType: ""}
  errors:
  - "addressType: Required value"
  - "addressType: Invalid value: null: field is immutable"
