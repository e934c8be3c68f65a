resource: endpointslices.discovery.k8s.io
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
rows:
- name: empty
  object: {addressType: IPv4, endpoints: [], ports: []}
  cells: ["x", "IPv4", "<unset>", "<unset>", "60m"]
- name: a few
  object: {addressType: IPv4, endpoints: [{addresses: [10.0.0.1]}, {addresses: [10.0.0.2]}], ports: [{name: http, port: 80}, {name: any}, {protocol: TCP}]}
  cells: ["x", "IPv4", "80,any,*", "10.0.0.1,10.0.0.2", "60m"]
- name: more than are shown
  object: {addressType: IPv6, endpoints: [{addresses: ['fd00::1', 'fd00::2']}, {addresses: ['fd00::3']}, {addresses: ['fd00::4']}, {addresses: ['fd00::5']}], ports: [{port: 1}, {port: 2}, {port: 3}, {port: 4}]}
  cells: ["x", "IPv6", "1,2,3 + 1 more...", "fd00::1,fd00::2,fd00::3 + 2 more...", "60m"]
- name: a port with an empty name
  object: {addressType: FQDN, endpoints: [{addresses: [a.example.com]}], ports: [{name: ''}]}
  cells: ["x", "FQDN", "<unset>", "a.example.com", "60m"]
