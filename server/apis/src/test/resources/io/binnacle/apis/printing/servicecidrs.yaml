resource: servicecidrs.networking.k8s.io
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
rows:
- name: of both families
  object: {spec: {cidrs: [10.96.0.0/16, 'fd00::/112']}}
  cells: ["x", "10.96.0.0/16,fd00::/112", "60m"]
