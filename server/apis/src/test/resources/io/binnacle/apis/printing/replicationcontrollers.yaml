resource: replicationcontrollers
apiVersion: v1
kind: ReplicationController
rows:
- name: new
  object: {spec: {replicas: 2, selector: {b: '2', a: '1'}, template: {spec: {containers: [{name: c, image: i}]}}}}
  cells: ["x", 2, 0, 0, "60m", "c", "i", "a=1,b=2"]
- name: without a template or a selector
  object: {spec: {replicas: 0}, status: {replicas: 1, readyReplicas: 1}}
  cells: ["x", 0, 1, 1, "60m", "", "", "<none>"]
