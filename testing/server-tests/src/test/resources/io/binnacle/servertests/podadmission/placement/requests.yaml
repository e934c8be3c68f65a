# Requests that are sent one after the other, with the answers of kube-apiserver 1.36.3. The README beside controls.txt in
# admission-plugins tells how they are recorded.

- what: a namespace without annotations
  send: POST /api/v1/namespaces
  body: {metadata: {name: plain}}
  answer: {"code": 201}

- what: a namespace for whose pods the file lists labels
  send: POST /api/v1/namespaces
  body: {metadata: {name: listed}}
  answer: {"code": 201}

- what: a namespace with a node selector and tolerations
  send: POST /api/v1/namespaces
  body: {metadata: {name: own, annotations: {scheduler.alpha.kubernetes.io/node-selector: 'zone=east, disk = ssd', scheduler.alpha.kubernetes.io/defaultTolerations: '[{"key": "own", "operator": "Exists"}]', scheduler.alpha.kubernetes.io/tolerationsWhitelist: '[{"key": "own", "operator": "Exists"}, {"operator": "Exists", "effect": "NoExecute"}]'}}}
  answer: {"code": 201}

- what: a namespace with empty annotations
  send: POST /api/v1/namespaces
  body: {metadata: {name: empty, annotations: {scheduler.alpha.kubernetes.io/node-selector: '', scheduler.alpha.kubernetes.io/defaultTolerations: '', scheduler.alpha.kubernetes.io/tolerationsWhitelist: ''}}}
  answer: {"code": 201}

- what: a namespace with a broken node selector
  send: POST /api/v1/namespaces
  body: {metadata: {name: broken, annotations: {scheduler.alpha.kubernetes.io/node-selector: 'zone'}}}
  answer: {"code": 201}

- what: pods get the defaults of the cluster
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: a}, spec: {containers: [{name: c, image: i}]}}
  see: [/spec/nodeSelector, /spec/tolerations]
  answer: {"code": 201, "values": {"/spec/nodeSelector": {"zone": "west"}, "/spec/tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "team", "operator": "Equal", "value": "a", "effect": "NoSchedule"}]}}

- what: a pod with a node selector of its own
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: b}, spec: {nodeSelector: {disk: ssd, zone: west}, containers: [{name: c, image: i}]}}
  see: [/spec/nodeSelector]
  answer: {"code": 201, "values": {"/spec/nodeSelector": {"disk": "ssd", "zone": "west"}}}

- what: a pod that wants to be elsewhere
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: c}, spec: {nodeSelector: {zone: east}, containers: [{name: c, image: i}]}}
  answer: {"code": 403, "message": "pods \"c\" is forbidden: pod node label selector conflicts with its namespace node label selector", "details": {"name": "c", "kind": "pods"}}

- what: a pod without a name that wants to be elsewhere
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {generateName: a-}, spec: {nodeSelector: {zone: east}, containers: [{name: c, image: i}]}}
  answer: {"code": 403, "message": "pods is forbidden: pod node label selector conflicts with its namespace node label selector", "details": {"kind": "pods"}}

- what: listed labels are allowed
  send: POST /api/v1/namespaces/listed/pods
  body: {metadata: {name: a}, spec: {nodeSelector: {disk: ssd}, containers: [{name: c, image: i}]}}
  see: [/spec/nodeSelector]
  answer: {"code": 201, "values": {"/spec/nodeSelector": {"disk": "ssd", "zone": "west"}}}

- what: other labels are not
  send: POST /api/v1/namespaces/listed/pods
  body: {metadata: {name: b}, spec: {nodeSelector: {cpu: fast}, containers: [{name: c, image: i}]}}
  answer: {"code": 403, "message": "pods \"b\" is forbidden: pod node label selector labels conflict with its namespace whitelist", "details": {"name": "b", "kind": "pods"}}

- what: the annotations take precedence over the defaults of the cluster
  send: POST /api/v1/namespaces/own/pods
  body: {metadata: {name: a}, spec: {containers: [{name: c, image: i}]}}
  see: [/spec/nodeSelector, /spec/tolerations]
  answer: {"code": 201, "values": {"/spec/nodeSelector": {"disk": "ssd", "zone": "east"}, "/spec/tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "own", "operator": "Exists"}]}}

- what: a toleration that the namespace does not allow
  send: POST /api/v1/namespaces/own/pods
  body: {metadata: {name: b}, spec: {tolerations: [{key: team, operator: Exists}], containers: [{name: c, image: i}]}}
  answer: {"code": 500, "message": "pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist", "details": {}}

- what: a toleration that the cluster does not allow
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: c}, spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: i}]}}
  answer: {"code": 500, "message": "pod tolerations (possibly merged with namespace default tolerations) conflict with its cluster whitelist", "details": {}}

- what: a toleration that covers the default
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: d}, spec: {tolerations: [{key: team, operator: Exists}], containers: [{name: c, image: i}]}}
  see: [/spec/tolerations]
  answer: {"code": 201, "values": {"/spec/tolerations": [{"key": "team", "operator": "Exists"}, {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}]}}

- what: pods with requests tolerate memory pressure
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: e}, spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 1m}}}]}}
  see: [/spec/tolerations]
  answer: {"code": 201, "values": {"/spec/tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "team", "operator": "Equal", "value": "a", "effect": "NoSchedule"}, {"key": "node.kubernetes.io/memory-pressure", "operator": "Exists", "effect": "NoSchedule"}]}}

- what: empty annotations allow everything and add nothing
  send: POST /api/v1/namespaces/empty/pods
  body: {metadata: {name: a}, spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: i}]}}
  see: [/spec/nodeSelector, /spec/tolerations]
  answer: {"code": 201, "values": {"/spec/nodeSelector": null, "/spec/tolerations": [{"operator": "Exists"}]}}

- what: a pod in a namespace with a broken node selector
  send: POST /api/v1/namespaces/broken/pods
  body: {metadata: {name: a}, spec: {containers: [{name: c, image: i}]}}
  answer: {"code": 500, "message": "invalid selector: [zone]", "details": {}}

- what: a new toleration of a pod is checked too
  send: PATCH /api/v1/namespaces/plain/pods/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {tolerations: [{operator: Exists}]}}
  answer: {"code": 500, "message": "pod tolerations (possibly merged with namespace default tolerations) conflict with its cluster whitelist", "details": {}}

- what: an allowed one is added
  send: PATCH /api/v1/namespaces/plain/pods/a
  with: {Content-Type: application/json-patch+json}
  body: [{op: add, path: /spec/tolerations/-, value: {key: team, operator: Exists, effect: NoExecute}}]
  see: [/spec/tolerations]
  answer: {"code": 200, "values": {"/spec/tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "team", "operator": "Equal", "value": "a", "effect": "NoSchedule"}, {"key": "team", "operator": "Exists", "effect": "NoExecute"}]}}

- what: an empty overhead needs a RuntimeClass too
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: overhead}, spec: {overhead: {}, containers: [{name: c, image: i}]}}
  answer: {"code": 403, "message": "pods \"overhead\" is forbidden: pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead", "details": {"name": "overhead", "kind": "pods"}}

- what: a LimitRange that gives containers CPU
  send: POST /api/v1/namespaces/plain/limitranges
  body: {metadata: {name: cpu}, spec: {limits: [{type: Container, defaultRequest: {cpu: "1"}}]}}
  answer: {"code": 201}

- what: the pod-level resources do not get that CPU
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: huge}, spec: {resources: {limits: {hugepages-2Mi: 2Mi}}, containers: [{name: c, image: i}]}}
  answer: {"code": 422, "message": "Pod \"huge\" is invalid: spec.resources: Forbidden: HugePages require cpu or memory", "details": {"name": "huge", "kind": "Pod", "causes": [{"reason": "FieldValueForbidden", "message": "Forbidden: HugePages require cpu or memory", "field": "spec.resources"}]}}
