# The errors that kube-apiserver 1.37.2 returns.
kubernetes: "1.37"
base:
  apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: {name: x}
  spec: {}
create:
- change: {/spec/extendedResourceName: a}
  errors:
  - "spec.extendedResourceName: Invalid value: \"a\": a name must be a domain-prefixed path, such as 'example.com/my-prop'"
- change: {/spec/extendedResourceName: requests.kubernetes.io/a}
  errors:
  - "spec.extendedResourceName: Invalid value: \"requests.kubernetes.io/a\": must not have \"kubernetes.io/\" domain"
  - "spec.extendedResourceName: Invalid value: \"requests.kubernetes.io/a\": must not have \"requests.\" prefix"
- change: {/spec/config: [{opaque: {driver: a_, parameters: {}}}, {opaque: {driver: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, parameters: {}}}]}
  errors:
  - "spec.config[0].opaque.driver: Invalid value: \"a_\": an RFC 1123 subdomain must consist of alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'Example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.config[1].opaque.driver: Too long: may not be more than 63 characters"
