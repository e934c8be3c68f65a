resource: ingressclasses.networking.k8s.io
apiVersion: networking.k8s.io/v1
kind: IngressClass
rows:
- name: plain
  object: {spec: {controller: example.com/c}}
  cells: ["x", "example.com/c", "<none>", "60m"]
- name: the default
  object: {metadata: {annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}, spec: {controller: example.com/c}}
  cells: ["x (default)", "example.com/c", "<none>", "60m"]
- name: expressly not the default
  object: {metadata: {annotations: {ingressclass.kubernetes.io/is-default-class: 'false'}}, spec: {controller: example.com/c}}
  cells: ["x", "example.com/c", "<none>", "60m"]
- name: with parameters of a group
  object: {spec: {controller: example.com/c, parameters: {apiGroup: k8s.example.com, kind: IngressParameters, name: external}}}
  cells: ["x", "example.com/c", "IngressParameters.k8s.example.com/external", "60m"]
- name: with parameters of the core
  object: {spec: {controller: example.com/c, parameters: {kind: ConfigMap, name: external, namespace: d, scope: Namespace}}}
  cells: ["x", "example.com/c", "ConfigMap/external", "60m"]
- name: the default before 1.36
  kubernetes: "1.35"
  object: {metadata: {annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}, spec: {controller: example.com/c}}
  cells: ["x", "example.com/c", "<none>", "60m"]
