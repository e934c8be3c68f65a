resource: deployments.apps
apiVersion: apps/v1
kind: Deployment
rows:
- name: new
  object:
    spec: {replicas: 3, selector: {matchLabels: {b: '2', a: '1'}}, template: {spec: {containers: [{name: c, image: i}]}}}
  cells: ["x", "0/3", 0, 0, "60m", "c", "i", "a=1,b=2"]
- name: scaled to nothing
  object: {spec: {replicas: 0, selector: {matchLabels: {a: '1'}}, template: {spec: {containers: [{name: c, image: i}]}}}}
  cells: ["x", "0/0", 0, 0, "60m", "c", "i", "a=1"]
- name: half way
  object:
    spec:
      replicas: 4
      selector:
        matchExpressions:
        - {key: tier, operator: In, values: [web, api]}
        - {key: old, operator: DoesNotExist}
        - {key: env, operator: NotIn, values: [prod]}
        - {key: app, operator: Exists}
      template: {spec: {containers: [{name: c, image: 'i:1'}, {name: d, image: 'j:2'}]}}
    status: {replicas: 5, updatedReplicas: 3, readyReplicas: 2, availableReplicas: 1}
  cells: ["x", "2/4", 3, 1, "60m", "c,d", "i:1,j:2", "app,env notin (prod),!old,tier in (api,web)"]
- name: a value of one in a set
  object: {spec: {replicas: 1, selector: {matchLabels: {z: ''}, matchExpressions: [{key: a, operator: In, values: [x]}]}, template: {spec: {containers: []}}}}
  cells: ["x", "0/1", 0, 0, "60m", "", "", "a in (x),z="]
