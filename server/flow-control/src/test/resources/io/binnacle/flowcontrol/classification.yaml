# How kube-apiserver 1.36.3 classifies requests, by the headers of its responses. Requests without headers have -.

# FlowSchemas that exist besides the default ones.
schemas:
- {metadata: {name: team-lists}, spec: {matchingPrecedence: 300, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: Group, group: {name: team-a}}], resourceRules: [{verbs: [list, watch], apiGroups: ['', apps], resources: [pods, deployments], namespaces: [a, b]}]}]}}
- {metadata: {name: team-everywhere}, spec: {matchingPrecedence: 310, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: Group, group: {name: team-a}}], resourceRules: [{verbs: [list], apiGroups: [''], resources: [pods], clusterScope: true}]}]}}
- {metadata: {name: builder}, spec: {matchingPrecedence: 320, priorityLevelConfiguration: {name: workload-high}, rules: [{subjects: [{kind: ServiceAccount, serviceAccount: {namespace: ci, name: builder}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/version, /openapi/*]}]}]}}
- {metadata: {name: accounts-of-ci}, spec: {matchingPrecedence: 330, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: ServiceAccount, serviceAccount: {namespace: ci, name: '*'}}], resourceRules: [{verbs: [create], apiGroups: ['*'], resources: [pods, pods/exec, pods/status], namespaces: ['*']}]}]}}
- {metadata: {name: a-first-by-name}, spec: {matchingPrecedence: 340, priorityLevelConfiguration: {name: global-default}, rules: [{subjects: [{kind: User, user: {name: carol}}], resourceRules: [{verbs: [get], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true}]}]}}
- {metadata: {name: b-second-by-name}, spec: {matchingPrecedence: 340, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: User, user: {name: carol}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true}]}]}}
- {metadata: {name: status-alone}, spec: {matchingPrecedence: 350, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: User, user: {name: '*'}}], resourceRules: [{verbs: [patch], apiGroups: [apps], resources: [deployments/status], namespaces: ['*']}]}]}}
- {metadata: {name: level-that-is-missing}, spec: {matchingPrecedence: 360, priorityLevelConfiguration: {name: nowhere}, rules: [{subjects: [{kind: User, user: {name: dave}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true}], nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]}]}}
- {metadata: {name: paths}, spec: {matchingPrecedence: 370, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: User, user: {name: erin}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/metrics, /logs/*]}]}]}}
- {metadata: {name: users-and-rules-together}, spec: {matchingPrecedence: 380, priorityLevelConfiguration: {name: workload-low}, rules: [{subjects: [{kind: User, user: {name: frank}}], resourceRules: [{verbs: [get], apiGroups: [''], resources: [secrets], namespaces: ['*']}]}, {subjects: [{kind: User, user: {name: grace}}], resourceRules: [{verbs: [get], apiGroups: [''], resources: [configmaps], namespaces: ['*']}]}]}}

# The name of each user, then the groups.
users:
  admin: [root, 'system:masters', 'system:authenticated']
  alice: [alice, 'system:authenticated']
  anonymous: ['system:anonymous', 'system:unauthenticated']
  node: ['system:node:n1', 'system:nodes', 'system:authenticated']
  controllers: ['system:kube-controller-manager', 'system:authenticated']
  scheduler: ['system:kube-scheduler', 'system:authenticated']
  system-account: ['system:serviceaccount:kube-system:x', 'system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated']
  shop-account: ['system:serviceaccount:shop:web', 'system:serviceaccounts', 'system:serviceaccounts:shop', 'system:authenticated']
  builder: ['system:serviceaccount:ci:builder', 'system:serviceaccounts', 'system:serviceaccounts:ci', 'system:authenticated']
  ci-account: ['system:serviceaccount:ci:other', 'system:serviceaccounts', 'system:serviceaccounts:ci', 'system:authenticated']
  bob: [bob, team-a, 'system:authenticated']
  carol: [carol, 'system:authenticated']
  dave: [dave, 'system:authenticated']
  erin: [erin, 'system:authenticated']
  frank: [frank, 'system:authenticated']
  grace: [grace, 'system:authenticated']

# The FlowSchema, the priority level, the user, the method and the URL.
requests: |
  exempt exempt admin GET /api/v1/pods
  exempt exempt admin GET /healthz
  global-default global-default alice GET /api/v1/pods
  probes exempt alice GET /healthz
  probes exempt alice GET /readyz
  probes exempt alice GET /livez/ping
  global-default global-default alice GET /version
  global-default global-default alice GET /api/v1/namespaces/default
  global-default global-default alice DELETE /api/v1/namespaces/a/pods/p
  global-default global-default anonymous GET /api/v1/pods
  probes exempt anonymous GET /healthz
  probes exempt anonymous GET /livez
  global-default global-default anonymous GET /metrics
  system-node-high node-high node GET /api/v1/nodes/n1
  system-node-high node-high node PATCH /api/v1/nodes/n1/status
  system-node-high node-high node POST /api/v1/nodes
  system-node-high node-high node PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n1
  system-node-high node-high node GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n1
  system-nodes system node GET /api/v1/pods?fieldSelector=spec.nodeName%3Dn1
  system-nodes system node GET /api/v1/pods?watch=true&timeoutSeconds=1
  system-nodes system node POST /api/v1/namespaces/default/events
  probes exempt node GET /healthz
  system-nodes system node GET /version
  kube-controller-manager workload-high controllers GET /api/v1/pods
  system-leader-election leader-election controllers PUT /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager
  system-leader-election leader-election controllers GET /apis/coordination.k8s.io/v1/namespaces/default/leases/x
  kube-controller-manager workload-high controllers GET /version
  system-leader-election leader-election scheduler GET /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler
  kube-scheduler workload-high scheduler POST /api/v1/namespaces/a/pods/p/binding
  kube-system-service-accounts workload-high system-account GET /api/v1/pods
  system-leader-election leader-election system-account PUT /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x
  system-leader-election leader-election system-account PUT /apis/coordination.k8s.io/v1/namespaces/a/leases/x
  kube-system-service-accounts workload-high system-account GET /api/v1/namespaces/kube-system/endpoints/x
  kube-system-service-accounts workload-high system-account GET /version
  service-accounts workload-low shop-account GET /api/v1/pods
  service-accounts workload-low shop-account PUT /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x
  service-accounts workload-low shop-account GET /version
  service-accounts workload-low shop-account DELETE /api/v1/namespaces/shop/configmaps
  builder workload-high builder GET /version
  builder workload-high builder GET /openapi/v3
  service-accounts workload-low builder GET /openapi
  service-accounts workload-low builder GET /apis
  builder workload-high builder GET /api/v1/namespaces
  builder workload-high builder POST /api/v1/namespaces/a/pods
  accounts-of-ci workload-low ci-account POST /api/v1/namespaces/a/pods
  - - ci-account POST /api/v1/namespaces/a/pods/p/exec
  service-accounts workload-low ci-account POST /api/v1/namespaces/a/pods/p/eviction
  service-accounts workload-low ci-account GET /api/v1/namespaces/a/pods
  service-accounts workload-low ci-account GET /version
  team-lists workload-low bob GET /api/v1/namespaces/a/pods
  global-default global-default bob GET /api/v1/namespaces/c/pods
  team-everywhere workload-low bob GET /api/v1/pods
  team-lists workload-low bob GET /api/v1/namespaces/b/pods?watch=true&timeoutSeconds=1
  team-lists workload-low bob GET /api/v1/watch/namespaces/b/pods?timeoutSeconds=1
  team-lists workload-low bob GET /apis/apps/v1/namespaces/a/deployments
  team-lists workload-low bob GET /apis/apps/v1/namespaces/a/deployments?fieldSelector=metadata.name%3Dx
  global-default global-default bob GET /apis/apps/v1/namespaces/a/deployments/x
  global-default global-default bob GET /apis/apps/v1/deployments
  a-first-by-name global-default carol GET /api/v1/namespaces/a/pods/p
  b-second-by-name workload-low carol GET /api/v1/namespaces/a/pods
  global-default global-default carol GET /version
  status-alone workload-low alice PATCH /apis/apps/v1/namespaces/a/deployments/d/status
  global-default global-default alice PATCH /apis/apps/v1/namespaces/a/deployments/d
  global-default global-default dave GET /api/v1/pods
  global-default global-default dave GET /version
  paths workload-low erin GET /metrics
  paths workload-low erin GET /metrics/slis
  paths workload-low erin GET /logs/x
  global-default global-default erin GET /logs
  global-default global-default erin GET /api/v1/pods
  global-default global-default erin POST /metrics
  global-default global-default erin PUT /metrics
  users-and-rules-together workload-low frank GET /api/v1/namespaces/a/secrets/s
  global-default global-default frank GET /api/v1/namespaces/a/configmaps/s
  users-and-rules-together workload-low grace GET /api/v1/namespaces/a/configmaps/s
  global-default global-default grace GET /api/v1/namespaces/a/secrets/s
