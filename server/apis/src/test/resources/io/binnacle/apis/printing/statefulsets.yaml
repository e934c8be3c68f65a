resource: statefulsets.apps
apiVersion: apps/v1
kind: StatefulSet
rows:
- name: new
  object: {spec: {replicas: 3, selector: {matchLabels: {a: '1'}}, serviceName: s, template: {spec: {containers: [{name: c, image: i}]}}}}
  cells: ["x", "0/3", "60m", "c", "i"]
- name: ready
  object:
    spec: {replicas: 3, selector: {matchLabels: {a: '1'}}, serviceName: s, template: {spec: {containers: [{name: c, image: i}, {name: d, image: j}]}}}
    status: {replicas: 3, readyReplicas: 3}
  cells: ["x", "3/3", "60m", "c,d", "i,j"]
