resource: ipaddresses.networking.k8s.io
apiVersion: networking.k8s.io/v1
kind: IPAddress
rows:
- name: of a service
  object: {metadata: {name: 10.96.0.1}, spec: {parentRef: {resource: services, namespace: default, name: kubernetes}}}
  cells: ["10.96.0.1", "services/default/kubernetes", "60m"]
- name: of a cluster's resource in a group
  object: {metadata: {name: 10.96.0.2}, spec: {parentRef: {group: Gateway.example.com, resource: Gateways, name: g}}}
  cells: ["10.96.0.2", "gateways.gateway.example.com/g", "60m"]
- name: of nothing
  object: {metadata: {name: 10.96.0.3}, spec: {}}
  cells: ["10.96.0.3", "<none>", "60m"]
