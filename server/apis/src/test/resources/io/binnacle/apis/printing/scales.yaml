resource: scale
apiVersion: autoscaling/v1
kind: Scale
rows:
- name: short of what is wanted
  object: {spec: {replicas: 3}, status: {replicas: 2, selector: a=b}}
  cells: ["x", 3, 2, "60m"]
