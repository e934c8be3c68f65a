resource: flowschemas.flowcontrol.apiserver.k8s.io
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
rows:
- name: without a condition
  object: {spec: {priorityLevelConfiguration: {name: exempt}, matchingPrecedence: 1}}
  cells: ["x", "exempt", 1, "<none>", "60m", "?"]
- name: by user, sound
  object: {spec: {priorityLevelConfiguration: {name: global-default}, matchingPrecedence: 9900, distinguisherMethod: {type: ByUser}}, status: {conditions: [{type: Dangling, status: 'False'}]}}
  cells: ["x", "global-default", 9900, "ByUser", "60m", "False"]
- name: by namespace, dangling
  object: {spec: {priorityLevelConfiguration: {name: gone}, matchingPrecedence: 500, distinguisherMethod: {type: ByNamespace}}, status: {conditions: [{type: Other, status: 'True'}, {type: Dangling, status: 'True'}]}}
  cells: ["x", "gone", 500, "ByNamespace", "60m", "True"]
