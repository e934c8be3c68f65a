resource: ingresses.networking.k8s.io
apiVersion: networking.k8s.io/v1
kind: Ingress
rows:
- name: with a default backend only
  object: {spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}}
  cells: ["x", "<none>", "*", "", "80", "60m"]
- name: of a class, for hosts
  object:
    spec: {ingressClassName: nginx, rules: [{host: a.example.com}, {host: b.example.com}], tls: [{hosts: [a.example.com]}]}
    status: {loadBalancer: {ingress: [{hostname: lb.example.com}, {ip: 203.0.113.7}, {}]}}
  cells: ["x", "nginx", "a.example.com,b.example.com", "203.0.113.7,lb.example.com", "80, 443", "60m"]
- name: exactly three hosts
  object: {spec: {rules: [{host: a.example.com}, {host: b.example.com}, {host: c.example.com}]}}
  cells: ["x", "<none>", "a.example.com,b.example.com,c.example.com", "", "80", "60m"]
- name: more hosts than are shown
  object: {spec: {rules: [{host: a.example.com}, {host: b.example.com}, {host: c.example.com}, {host: d.example.com}, {host: e.example.com}]}}
  cells: ["x", "<none>", "a.example.com,b.example.com,c.example.com + 2 more...", "", "80", "60m"]
- name: rules without a host between
  object: {spec: {rules: [{host: a.example.com}, {}, {host: c.example.com}, {host: d.example.com}, {host: e.example.com}]}}
  cells: ["x", "<none>", "a.example.com,c.example.com,d.example.com + 2 more...", "", "80", "60m"]
- name: rules without any host
  object: {spec: {rules: [{}, {}]}}
  cells: ["x", "<none>", "*", "", "80", "60m"]
