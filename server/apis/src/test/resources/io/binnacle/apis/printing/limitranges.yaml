resource: limitranges
apiVersion: v1
kind: LimitRange
rows:
- name: plain
  object: {spec: {limits: [{type: Container, max: {cpu: '1'}}]}}
  cells: ["x", "2025-12-31T23:00:00Z"]
