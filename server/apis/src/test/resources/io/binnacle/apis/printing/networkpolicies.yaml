resource: networkpolicies.networking.k8s.io
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
rows:
- name: for all pods
  object: {spec: {podSelector: {}}}
  cells: ["x", "<none>", "60m"]
- name: for some
  object: {spec: {podSelector: {matchLabels: {app: db}, matchExpressions: [{key: env, operator: In, values: [b, a]}, {key: x, operator: Exists}]}}}
  cells: ["x", "app=db,env in (a,b),x", "60m"]
