# Source of the rules: ValidateServiceCIDR in pkg/apis/networking/validation of Kubernetes 1.36.
base:
  apiVersion: networking.k8s.io/v1
  kind: ServiceCIDR
  metadata: {name: x}
  spec: {cidrs: [10.0.0.0/16]}
create:
- change: {/spec/cidrs: []}
  errors: ["spec.cidrs: Required value: at least one CIDR required"]
- change: {/spec/cidrs/-: 10.1.0.0/16}
  errors: ["spec.cidrs: Invalid value: [\"10.0.0.0/16\",\"10.1.0.0/16\"]: may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"]
- change: {/spec/cidrs/-: "fd00:0::/64"}
  errors: ["spec.cidrs[1]: Invalid value: \"fd00:0::/64\": must be in canonical form (\"fd00::/64\")"]
- change: {/spec/cidrs/0: 10.0.0.1/16}
  errors: ["spec.cidrs[0]: Invalid value: \"10.0.0.1/16\": must not have bits set beyond the prefix length"]
update:
- change: {/spec/cidrs/0: 10.1.0.0/16}
  errors: ["spec.cidrs[0]: Invalid value: \"10.1.0.0/16\": field is immutable"]
- change: {/spec/cidrs/-: "fd00::/64"}
