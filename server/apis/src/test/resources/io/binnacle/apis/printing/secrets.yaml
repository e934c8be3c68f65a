resource: secrets
apiVersion: v1
kind: Secret
rows:
- name: of two keys
  object: {type: Opaque, data: {a: YQ==, b: Yg==}}
  cells: ["x", "Opaque", 2, "60m"]
- name: empty
  object: {type: kubernetes.io/tls}
  cells: ["x", "kubernetes.io/tls", 0, "60m"]
