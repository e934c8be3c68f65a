# Source of the rules: ValidateEndpoints in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: Endpoints
  metadata: {name: x, namespace: default}
  subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80}]}]
create:
- change: {/subsets/0/addresses: []}
  errors: ["subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`"]
- change: {/subsets/0/notReadyAddresses: [{ip: "::1"}]}
  errors: ["subsets[0].notReadyAddresses[0].ip: Invalid value: \"::1\": may not be in the loopback range (127.0.0.0/8, ::1/128)"]
- change: {/subsets/0/addresses/0/ip: x}
  errors:
  - "subsets[0].addresses[0].ip: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "subsets[0].addresses[0].ip: Invalid value: \"x\": must be a valid IP address"
- change: {/subsets/0/addresses/0/hostname: a.b}
  errors: ["subsets[0].addresses[0].hostname: Invalid value: \"a.b\": must not contain dots"]
- change: {/subsets/0/ports/-: {port: 81}}
  errors: ["subsets[0].ports[0].name: Required value", "subsets[0].ports[1].name: Required value"]
- change: {/subsets/0/ports/0/protocol: X}
  errors: ["subsets[0].ports[0].protocol: Unsupported value: \"X\": supported values: \"SCTP\", \"TCP\", \"UDP\""]
- change: {/subsets/0/ports/0/port: 0}
  errors: ["subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive"]
update:
- from: {/subsets/0/ports/0/port: 0}
  change: {/metadata/labels: {a: b}}
- change: {/subsets/0/ports/0/port: 0}
  errors: ["subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive"]
