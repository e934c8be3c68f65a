resource: endpoints
apiVersion: v1
kind: Endpoints
rows:
- name: none
  object: {}
  cells: ["x", "<none>", "60m"]
- name: a few
  object: {subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 10.0.0.2}], ports: [{port: 80}]}]}
  cells: ["x", "10.0.0.1:80,10.0.0.2:80", "60m"]
- name: more than are shown
  object: {subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 10.0.0.2}], ports: [{name: a, port: 80}, {name: b, port: 443}]}, {addresses: [{ip: 10.0.1.1}], ports: [{port: 81}]}]}
  cells: ["x", "10.0.0.1:80,10.0.0.2:80,10.0.0.1:443 + 2 more...", "60m"]
- name: of the sixth version
  object: {subsets: [{addresses: [{ip: 'fd00::1'}], ports: [{port: 80}]}]}
  cells: ["x", "[fd00::1]:80", "60m"]
- name: headless without ports
  object: {subsets: [{addresses: [{ip: 10.0.0.1}, {ip: 10.0.0.2}, {ip: 10.0.0.3}, {ip: 10.0.0.4}]}]}
  cells: ["x", "10.0.0.1,10.0.0.2,10.0.0.3 + 1 more...", "60m"]
- name: none is ready
  object: {subsets: [{notReadyAddresses: [{ip: 10.0.0.1}], ports: [{port: 80}]}]}
  cells: ["x", "", "60m"]
