resource: configmaps
apiVersion: v1
kind: ConfigMap
rows:
- name: of text and bytes
  object: {data: {a: x}, binaryData: {b: YQ==, c: YQ==}}
  cells: ["x", 3, "60m"]
- name: empty
  object: {}
  cells: ["x", 0, "60m"]
