resource: replicasets.apps
apiVersion: apps/v1
kind: ReplicaSet
rows:
- name: new
  object: {spec: {replicas: 2, selector: {matchLabels: {a: '1'}}, template: {spec: {containers: [{name: c, image: i}]}}}}
  cells: ["x", 2, 0, 0, "60m", "c", "i", "a=1"]
- name: ready
  object:
    spec: {replicas: 2, selector: {matchLabels: {a: '1', pod-template-hash: abc}}, template: {spec: {containers: [{name: c, image: i}, {name: d, image: j}]}}}
    status: {replicas: 2, readyReplicas: 2}
  cells: ["x", 2, 2, 2, "60m", "c,d", "i,j", "a=1,pod-template-hash=abc"]
