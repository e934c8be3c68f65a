# Bodies with much of one thing in them. `wholes` are objects that lack it: where they are posted, and what stands
# before and after it. `shapes` name the whole, and what is repeated: where `#` stands, a number that counts up, for
# `^` the same below 65536, for `@` another text each time whose hash is always the same.
wholes:
  config:
    path: /api/v1/namespaces/default/configmaps
    start: '"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"large"},'
    end: ''
  meta:
    path: /api/v1/namespaces/default/configmaps
    start: '"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"large",'
    end: '}'
  container:
    path: /api/v1/namespaces/default/pods
    start: '"apiVersion":"v1","kind":"Pod","metadata":{"name":"large"},"spec":{"volumes":[{"name":"v","emptyDir":{}}],"containers":[{"name":"c","image":"i",'
    end: '}]}'
  pod:
    path: /api/v1/namespaces/default/pods
    start: '"apiVersion":"v1","kind":"Pod","metadata":{"name":"large"},"spec":{"containers":[{"name":"c","image":"i"}],'
    end: '}'
  service:
    path: /api/v1/namespaces/default/services
    start: '"apiVersion":"v1","kind":"Service","metadata":{"name":"large"},"spec":{'
    end: '}'
  endpoints:
    path: /api/v1/namespaces/default/endpoints
    start: '"apiVersion":"v1","kind":"Endpoints","metadata":{"name":"large"},'
    end: ''
  slice:
    path: /apis/discovery.k8s.io/v1/namespaces/default/endpointslices
    start: '"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","metadata":{"name":"large"},"addressType":"IPv4",'
    end: ''
  node:
    path: /api/v1/nodes
    start: '"apiVersion":"v1","kind":"Node","metadata":{"name":"large"},"spec":{'
    end: '}'
  role:
    path: /apis/rbac.authorization.k8s.io/v1/clusterroles
    start: '"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","metadata":{"name":"large"},'
    end: ''
  ingress:
    path: /apis/networking.k8s.io/v1/namespaces/default/ingresses
    start: '"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"large"},"spec":{'
    end: '}'
  policy:
    path: /apis/networking.k8s.io/v1/namespaces/default/networkpolicies
    start: '"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"large"},"spec":{"podSelector":{},'
    end: '}'
  webhooks:
    path: /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
    start: '"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"large"},'
    end: ''
  admission:
    path: /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies
    start: '"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicy","metadata":{"name":"large"},"spec":{"matchConstraints":{"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["*"],"resources":["pods"]}]},"validations":[{"expression":"true"}],'
    end: '}'
  flow:
    path: /apis/flowcontrol.apiserver.k8s.io/v1/flowschemas
    start: '"apiVersion":"flowcontrol.apiserver.k8s.io/v1","kind":"FlowSchema","metadata":{"name":"large"},"spec":{"priorityLevelConfiguration":{"name":"a"},'
    end: '}'
  event:
    path: /api/v1/namespaces/default/events
    start: '"apiVersion":"v1","kind":"Event","metadata":{"name":"large"},"involvedObject":{"namespace":"default"},'
    end: ''
  resources:
    path: /apis/resource.k8s.io/v1/resourceslices
    start: '"apiVersion":"resource.k8s.io/v1","kind":"ResourceSlice","metadata":{"name":"large"},"spec":{"driver":"a.b","nodeName":"n","pool":{"name":"p","generation":1,"resourceSliceCount":1},'
    end: '}'
  definition:
    path: /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    start: '"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"as.large.example.com"},"spec":{"group":"large.example.com","scope":"Cluster","names":{"plural":"as","singular":"a","kind":"A","listKind":"AList"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",'
    end: '}}}]}'
  versions:
    path: /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    start: '"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"as.large.example.com"},"spec":{"group":"large.example.com","scope":"Cluster","names":{"plural":"as","singular":"a","kind":"A","listKind":"AList"},'
    end: '}'
shapes:
  members: {of: config, start: '"data":{', item: '"k#":"v"', end: '}'}
  members of one hash: {of: config, start: '"data":{', item: '"@":"v"', end: '}'}
  one member again: {of: config, start: '"data":{', item: '"k":"v"', end: '}'}
  members twice: {of: config, start: '"data":{', item: '"k#":"v","k#":"w"', end: '}'}
  bad members: {of: config, start: '"data":{', item: '"k/#":"v"', end: '}'}
  ill-typed members: {of: config, start: '"data":{', item: '"k#":1', end: '}'}
  members of both sorts: {of: config, start: '"data":{"a":"b"},"binaryData":{', item: '"k#":""', end: '}'}
  unknown: {of: config, start: '', item: '"u#":1', end: ''}
  unknown of one hash: {of: config, start: '', item: '"@":1', end: ''}
  unknown in a list: {of: config, start: '"u":[', item: '{"u#":{"a":[1]}}', end: ']'}
  unknown in known items: {of: meta, start: '"ownerReferences":[', item: '{"u#":1}', end: ']'}
  labels: {of: meta, start: '"labels":{', item: '"k#":"v"', end: '}'}
  bad labels: {of: meta, start: '"labels":{', item: '"k#":"v!"', end: '}'}
  labels of one hash: {of: meta, start: '"labels":{', item: '"@":"v"', end: '}'}
  annotations: {of: meta, start: '"annotations":{', item: '"k#":"v"', end: '}'}
  bad annotations: {of: meta, start: '"annotations":{', item: '"k k#":"v"', end: '}'}
  finalizers: {of: meta, start: '"finalizers":[', item: '"a.b/c#"', end: ']'}
  finalizers of one hash: {of: meta, start: '"finalizers":[', item: '"a/@"', end: ']'}
  one finalizer: {of: meta, start: '"finalizers":[', item: '"a.b/c"', end: ']'}
  bad finalizers: {of: meta, start: '"finalizers":[', item: '"c#"', end: ']'}
  owners: {of: meta, start: '"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"p","uid":"u#"}', end: ']'}
  one owner: {of: meta, start: '"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"p","uid":"u"}', end: ']'}
  controllers: {of: meta, start: '"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"p","uid":"u#","controller":true}', end: ']'}
  bad owners: {of: meta, start: '"ownerReferences":[', item: '{"apiVersion":"v1","uid":"u#"}', end: ']'}
  appliers: {of: meta, start: '"managedFields":[', item: '{"manager":"m#","operation":"Apply","apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:k#":{}}}}', end: ']'}
  updaters: {of: meta, start: '"managedFields":[', item: '{"manager":"m#","operation":"Update","apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:k#":{}}}}', end: ']'}
  fields of a manager: {of: meta, start: '"managedFields":[{"manager":"m","operation":"Update","apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{', item: '"f:k#":{}', end: '}}}]'}
  items of a manager: {of: meta, start: '"managedFields":[{"manager":"m","operation":"Update","apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:finalizers":{', item: '"v:\"k#\"":{}', end: '}}}}]'}
  a long text: {of: config, start: '"data":{"k":"', item: 'aaaaaaaaaaaaaaaaaaaa', end: '"}', between: ''}
  escapes: {of: config, start: '"data":{"k":"', item: '\ud83d\u0041\n', end: '"}', between: ''}
  a long name: {of: config, start: '"data":{"', item: 'aaaaaaaaaaaaaaaaaaaa', end: '":""}', between: ''}
  a long number: {of: config, start: '"data":{"k":1', item: '11111111111111111111', end: '}', between: ''}
  a long fraction: {of: config, start: '"data":{"k":1.', item: '11111111111111111111', end: '}', between: ''}
  blanks: {of: config, start: '"data":{"k":""', item: '                    ', end: '}', between: ''}
  a long kind: {of: config, start: '"data":{},"kind":"', item: 'aaaaaaaaaaaaaaaaaaaa', end: '"', between: ''}
  env: {of: container, start: '"env":[', item: '{"name":"A#","value":"$(A#)"}', end: ']'}
  one env: {of: container, start: '"env":[', item: '{"name":"A"}', end: ']'}
  bad env: {of: container, start: '"env":[', item: '{"value":"#"}', end: ']'}
  ports of a container: {of: container, start: '"ports":[', item: '{"containerPort":^,"name":"p#"}', end: ']'}
  one port of a container: {of: container, start: '"ports":[', item: '{"containerPort":1,"hostPort":1,"name":"p"}', end: ']'}
  equal ports of a container: {of: container, start: '"ports":[', item: '{"containerPort":80}', end: ']'}
  mounts: {of: container, start: '"volumeMounts":[', item: '{"name":"v","mountPath":"/#"}', end: ']'}
  one mount: {of: container, start: '"volumeMounts":[', item: '{"name":"v","mountPath":"/a"}', end: ']'}
  arguments: {of: container, start: '"args":[', item: '"a#"', end: ']'}
  env sources: {of: container, start: '"envFrom":[', item: '{"prefix":"p#","configMapRef":{"name":"a"}}', end: ']'}
  limits: {of: container, start: '"resources":{"limits":{', item: '"a.b/c#":"1"', end: '}}'}
  containers: {of: pod, start: '"initContainers":[', item: '{"name":"i#","image":"a"}', end: ']'}
  one container: {of: pod, start: '"initContainers":[', item: '{"name":"i","image":"a"}', end: ']'}
  volumes: {of: pod, start: '"volumes":[', item: '{"name":"v#","emptyDir":{}}', end: ']'}
  one volume: {of: pod, start: '"volumes":[', item: '{"name":"v","emptyDir":{}}', end: ']'}
  volumes of claims: {of: pod, start: '"volumes":[', item: '{"name":"v#","persistentVolumeClaim":{"claimName":"c#"}}', end: ']'}
  items of a volume: {of: pod, start: '"volumes":[{"name":"v","configMap":{"name":"a","items":[', item: '{"key":"k#","path":"p#"}', end: ']}}]'}
  tolerations: {of: pod, start: '"tolerations":[', item: '{"key":"k#","operator":"Exists"}', end: ']'}
  one toleration: {of: pod, start: '"tolerations":[', item: '{"key":"k","operator":"Exists"}', end: ']'}
  spreads: {of: pod, start: '"topologySpreadConstraints":[', item: '{"maxSkew":1,"topologyKey":"k#","whenUnsatisfiable":"DoNotSchedule"}', end: ']'}
  labels of a spread: {of: pod, start: '"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"k","whenUnsatisfiable":"DoNotSchedule","labelSelector":{},"matchLabelKeys":[', item: '"k#"', end: ']}]'}
  terms: {of: pod, start: '"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[', item: '{"matchExpressions":[{"key":"k#","operator":"Exists"}]}', end: ']}}}'}
  labels of a term: {of: pod, start: '"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"a","labelSelector":{},"matchLabelKeys":[', item: '"k#"', end: ']}]}}'}
  gates: {of: pod, start: '"schedulingGates":[', item: '{"name":"a.b/g#"}', end: ']'}
  readiness gates: {of: pod, start: '"readinessGates":[', item: '{"conditionType":"a.b/g#"}', end: ']'}
  sysctls: {of: pod, start: '"securityContext":{"sysctls":[', item: '{"name":"kernel.s#","value":"1"}', end: ']}'}
  groups: {of: pod, start: '"securityContext":{"supplementalGroups":[', item: '#', end: ']}'}
  host aliases: {of: pod, start: '"hostAliases":[', item: '{"ip":"1.2.3.4","hostnames":["h#"]}', end: ']'}
  pull secrets: {of: pod, start: '"imagePullSecrets":[', item: '{"name":"s#"}', end: ']'}
  resource claims: {of: pod, start: '"resourceClaims":[', item: '{"name":"c#","resourceClaimName":"x"}', end: ']'}
  selector of nodes: {of: pod, start: '"nodeSelector":{', item: '"k#":"v"', end: '}'}
  ports of a service: {of: service, start: '"ports":[', item: '{"port":^,"name":"p#"}', end: ']'}
  one port of a service: {of: service, start: '"ports":[', item: '{"port":1,"name":"p"}', end: ']'}
  selector of a service: {of: service, start: '"ports":[{"port":1}],"selector":{', item: '"k#":"v"', end: '}'}
  external addresses: {of: service, start: '"ports":[{"port":1}],"externalIPs":[', item: '"1.2.3.4"', end: ']'}
  source ranges: {of: service, start: '"type":"LoadBalancer","ports":[{"port":1}],"loadBalancerSourceRanges":[', item: '"1.2.3.4/32"', end: ']'}
  addresses of a service: {of: service, start: '"ports":[{"port":1}],"clusterIPs":[', item: '"10.96.0.9"', end: ']'}
  subsets: {of: endpoints, start: '"subsets":[', item: '{"addresses":[{"ip":"1.2.3.4"}],"ports":[{"port":1,"name":"p#"}]}', end: ']'}
  addresses of a subset: {of: endpoints, start: '"subsets":[{"ports":[{"port":1}],"addresses":[', item: '{"ip":"1.2.3.4","hostname":"h#"}', end: ']}]'}
  ports of a subset: {of: endpoints, start: '"subsets":[{"addresses":[{"ip":"1.2.3.4"}],"ports":[', item: '{"port":^,"name":"p#"}', end: ']}]'}
  endpoints of a slice: {of: slice, start: '"endpoints":[', item: '{"addresses":["1.2.3.4"]}', end: ']'}
  ports of a slice: {of: slice, start: '"endpoints":[],"ports":[', item: '{"name":"p#"}', end: ']'}
  taints: {of: node, start: '"taints":[', item: '{"key":"k#","effect":"NoSchedule"}', end: ']'}
  one taint: {of: node, start: '"taints":[', item: '{"key":"k","effect":"NoSchedule"}', end: ']'}
  ranges of pods: {of: node, start: '"podCIDRs":[', item: '"1.2.3.0/24"', end: ']'}
  rules of a role: {of: role, start: '"rules":[', item: '{"apiGroups":[""],"resources":["r#"],"verbs":["get"]}', end: ']'}
  selectors of roles: {of: role, start: '"aggregationRule":{"clusterRoleSelectors":[', item: '{"matchLabels":{"a":"b#"}}', end: ']}'}
  rules of an ingress: {of: ingress, start: '"rules":[', item: '{"host":"h#.a","http":{"paths":[{"path":"/","pathType":"Prefix","backend":{"service":{"name":"s","port":{"number":1}}}}]}}', end: ']'}
  hosts of an ingress: {of: ingress, start: '"defaultBackend":{"service":{"name":"s","port":{"number":1}}},"tls":[{"hosts":[', item: '"h#.a"', end: ']}]'}
  sources of a policy: {of: policy, start: '"ingress":[', item: '{"from":[{"podSelector":{"matchLabels":{"a":"b#"}}}]}', end: ']'}
  exceptions of a policy: {of: policy, start: '"ingress":[{"from":[{"ipBlock":{"cidr":"1.0.0.0/8","except":[', item: '"1.2.3.0/24"', end: ']}}]}]'}
  variables of an admission policy: {of: admission, start: '"variables":[', item: '{"name":"a#","expression":"1"}', end: ']'}
  webhooks: {of: webhooks, start: '"webhooks":[', item: '{"name":"w#.a.b","clientConfig":{"url":"https://a"},"sideEffects":"None","admissionReviewVersions":["v1"]}', end: ']'}
  one webhook: {of: webhooks, start: '"webhooks":[', item: '{"name":"w.a.b","clientConfig":{"url":"https://a"},"sideEffects":"None","admissionReviewVersions":["v1"]}', end: ']'}
  rules of a webhook: {of: webhooks, start: '"webhooks":[{"name":"w.a.b","clientConfig":{"url":"https://a"},"sideEffects":"None","admissionReviewVersions":["v1"],"rules":[{"apiGroups":["*"],"apiVersions":["*"],"operations":["CREATE"],"resources":[', item: '"a/b#"', end: ']}]}]'}
  rules of a flow: {of: flow, start: '"rules":[{"subjects":[{"kind":"User","user":{"name":"a"}}],"nonResourceRules":[{"verbs":["*"],"nonResourceURLs":[', item: '"/a#"', end: ']}]}]'}
  message of an event: {of: event, start: '"message":"', item: 'aaaaaaaaaaaaaaaaaaaa', end: '"', between: ''}
  devices: {of: resources, start: '"devices":[', item: '{"name":"d#"}', end: ']'}
  properties: {of: definition, start: '"properties":{', item: '"p#":{"type":"string","default":"a"}', end: '}'}
  properties with empty lists: {of: definition, start: '"properties":{', item: '"p#":{"enum":[]}', end: '}'}
  items of empty lists: {of: role, start: '"rules":[', item: '{"verbs":["get"],"apiGroups":[""],"resources":["a"],"resourceNames":[]}', end: ']'}
  choices: {of: definition, start: '"properties":{"a":{"type":"string","enum":[', item: '"e#"', end: ']}}'}
  required: {of: definition, start: '"required":[', item: '"r#"', end: ']'}
  required once: {of: definition, start: '"required":[', item: '"r"', end: ']'}
  expressions: {of: definition, start: '"x-kubernetes-validations":[', item: '{"rule":"self.a# == #"}', end: ']'}
  a long expression: {of: definition, start: '"x-kubernetes-validations":[{"rule":"', item: '1==1 && ', end: 'true"}]', between: ''}
  alternatives: {of: definition, start: '"anyOf":[', item: '{"required":["a#"]}', end: ']'}
  keys of a list: {of: definition, start: '"properties":{"a":{"type":"array","x-kubernetes-list-type":"map","items":{"type":"object","properties":{"b":{"type":"string"}}},"x-kubernetes-list-map-keys":[', item: '"k#"', end: ']}}'}
  versions: {of: versions, start: '"versions":[', item: '{"name":"v#","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object"}}}', end: ']'}
  columns: {of: versions, start: '"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}},"additionalPrinterColumns":[', item: '{"name":"c#","type":"string","jsonPath":".a"}', end: ']}]'}
  selectable fields: {of: versions, start: '"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":{"a":{"type":"string"}}}},"selectableFields":[', item: '{"jsonPath":".a"}', end: ']}]'}
  short names: {of: versions, start: '"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}],"names":{"plural":"as","singular":"a","kind":"A","listKind":"AList","shortNames":[', item: '"s#"', end: ']}'}
  a finalizer of many parts: {of: meta, start: '"finalizers":["', item: 'a.', end: 'a/b"]', between: ''}
  a long finalizer: {of: meta, start: '"finalizers":["a/', item: 'aaaaaaaaaa', end: '!"]', between: ''}
  a label key of many parts: {of: meta, start: '"labels":{"', item: 'a.', end: 'a/b":""}', between: ''}
  a generated name of many parts: {of: meta, start: '"generateName":"', item: 'a.', end: '"', between: ''}
  a label of many parts: {of: meta, start: '"labels":{"a/b":"', item: 'a.', end: 'a"}', between: ''}
  a long bad label: {of: meta, start: '"labels":{"a":"', item: 'aaaaaaaaaa', end: '!"}', between: ''}
  a long amount: {of: container, start: '"resources":{"limits":{"cpu":"', item: '1111111111', end: '"}}', between: ''}
  a long fraction of an amount: {of: container, start: '"resources":{"limits":{"cpu":"0.', item: '1111111111', end: '"}}', between: ''}
  a long name of env: {of: container, start: '"env":[{"name":"', item: 'A.', end: 'A"}]', between: ''}
  a long value of env: {of: container, start: '"env":[{"name":"A","value":"', item: '$($(', end: '"}]', between: ''}
  an image of many parts: {of: pod, start: '"initContainers":[{"name":"i","image":"', item: 'a.a/', end: 'a"}]', between: ''}
  a long image: {of: pod, start: '"initContainers":[{"name":"i","image":"', item: 'a/a:', end: '"}]', between: ''}
  a long sysctl: {of: pod, start: '"securityContext":{"sysctls":[{"name":"', item: 'a.', end: '!","value":"1"}]}', between: ''}
  a path of slashes: {of: pod, start: '"volumes":[{"name":"v","configMap":{"name":"a","items":[{"key":"k","path":"', item: '//////////', end: 'x"}]}}]', between: ''}
  a path of dots: {of: pod, start: '"volumes":[{"name":"v","configMap":{"name":"a","items":[{"key":"k","path":"a', item: '/../..', end: '"}]}}]', between: ''}
  a long address: {of: service, start: '"ports":[{"port":1}],"externalIPs":["', item: '1.1.', end: '"]', between: ''}
  a long range: {of: service, start: '"type":"LoadBalancer","ports":[{"port":1}],"loadBalancerSourceRanges":["', item: '0:0:', end: '/1"]', between: ''}
  a long url: {of: role, start: '"rules":[{"verbs":["get"],"nonResourceURLs":["', item: '**********', end: 'x"]}]', between: ''}
  a long path of an ingress: {of: ingress, start: '"rules":[{"host":"a","http":{"paths":[{"path":"', item: '/a', end: '!%","pathType":"Exact","backend":{"service":{"name":"s","port":{"number":1}}}}]}}]', between: ''}
  a long host: {of: ingress, start: '"defaultBackend":{"service":{"name":"s","port":{"number":1}}},"tls":[{"hosts":["', item: 'a.', end: 'a!"]}]', between: ''}
  a long duration: {of: definition, start: '"properties":{"a":{"type":"string","format":"duration","default":"', item: '1h1s', end: '!"}}', between: ''}
  a long hostname: {of: definition, start: '"properties":{"a":{"type":"string","format":"hostname","default":"', item: 'a.', end: '!"}}', between: ''}
  a long mail address: {of: definition, start: '"properties":{"a":{"type":"string","format":"email","default":"', item: 'a.a@', end: '!"}}', between: ''}
  a long uri: {of: definition, start: '"properties":{"a":{"type":"string","format":"uri","default":"http://', item: 'a/%', end: '!"}}', between: ''}
  a long column: {of: versions, start: '"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}},"additionalPrinterColumns":[{"name":"c","type":"string","jsonPath":"', item: '.a[0]', end: '"}]}]', between: ''}
# Patches of objects that are as large: `of` names the shape of the object.
patches:
  members put in: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"add","path":"/data/n#","value":"v"}', end: ']'}
  members put instead: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"replace","path":"/data/k#","value":"w"}', end: ']'}
  members taken out: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"remove","path":"/data/k#"}', end: ']'}
  members moved: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"move","from":"/data/k#","path":"/data/m#"}', end: ']'}
  members copied: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"copy","from":"/data/k#","path":"/data/m#"}', end: ']'}
  members tested: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"test","path":"/data/k#","value":"v"}', end: ']'}
  one member put in: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"add","path":"/data/n","value":"v"}', end: ']'}
  items put in: {of: finalizers, media: application/json-patch+json, start: '[', item: '{"op":"add","path":"/metadata/finalizers/0","value":"a.b/d#"}', end: ']'}
  items taken out: {of: finalizers, media: application/json-patch+json, start: '[', item: '{"op":"remove","path":"/metadata/finalizers/0"}', end: ']'}
  unknown in operations: {of: members, media: application/json-patch+json, start: '[', item: '{"op":"test","path":"/data/k0","value":"v","u#":1,"v#":2}', end: ']'}
  a long pointer: {of: members, media: application/json-patch+json, start: '[{"op":"test","path":"/data', item: '/a', end: '","value":"v"}]', between: ''}
  members merged: {of: members, media: application/merge-patch+json, start: '{"data":{', item: '"n#":"v"', end: '}}'}
  members changed: {of: members, media: application/merge-patch+json, start: '{"data":{', item: '"k#":"w"', end: '}}'}
  members gone: {of: members, media: application/merge-patch+json, start: '{"data":{', item: '"k#":null', end: '}}'}
  members gone of one hash: {of: members of one hash, media: application/merge-patch+json, start: '{"data":{', item: '"@":null', end: '}}'}
  unknown merged: {of: members, media: application/merge-patch+json, start: '{', item: '"u#":{"a":null}', end: '}'}
  members merged by strategy: {of: members, media: application/strategic-merge-patch+json, start: '{"data":{', item: '"n#":"v"', end: '}}'}
  members gone by strategy: {of: members, media: application/strategic-merge-patch+json, start: '{"data":{', item: '"k#":null', end: '}}'}
  texts merged: {of: finalizers, media: application/strategic-merge-patch+json, start: '{"metadata":{"finalizers":[', item: '"a.b/d#"', end: ']}}'}
  texts gone: {of: finalizers, media: application/strategic-merge-patch+json, start: '{"metadata":{"$deleteFromPrimitiveList/finalizers":[', item: '"a.b/c#"', end: ']}}'}
  texts in an order: {of: finalizers, media: application/strategic-merge-patch+json, start: '{"metadata":{"$setElementOrder/finalizers":[', item: '"a.b/c#"', end: ']}}'}
  items merged: {of: owners, media: application/strategic-merge-patch+json, start: '{"metadata":{"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"p","uid":"v#"}', end: ']}}'}
  items changed: {of: owners, media: application/strategic-merge-patch+json, start: '{"metadata":{"ownerReferences":[', item: '{"name":"q","uid":"u#"}', end: ']}}'}
  items gone: {of: owners, media: application/strategic-merge-patch+json, start: '{"metadata":{"ownerReferences":[', item: '{"$patch":"delete","uid":"u#"}', end: ']}}'}
  items in an order: {of: owners, media: application/strategic-merge-patch+json, start: '{"metadata":{"$setElementOrder/ownerReferences":[', item: '{"uid":"u#"}', end: ']}}'}
  members kept: {of: members, media: application/strategic-merge-patch+json, start: '{"data":{"$retainKeys":[', item: '"k#"', end: ']}}'}
  env changed: {of: env, media: application/strategic-merge-patch+json, start: '{"spec":{"containers":[{"name":"c","env":[', item: '{"name":"A#","value":"w"}', end: ']}]}}'}
  texts applied: {of: finalizers, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"finalizers":[', item: '"a.b/d#"', end: ']}}'}
  texts applied twice: {of: finalizers, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"finalizers":[', item: '"a.b/d#","a.b/d#"', end: ']}}'}
  items applied: {of: owners, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"p","uid":"v#"}', end: ']}}'}
  items conflicting: {of: owners, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"ownerReferences":[', item: '{"apiVersion":"v1","kind":"Pod","name":"q","uid":"u#"}', end: ']}}'}
  members conflicting: {of: members, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","data":{', item: '"k#":"w"', end: '}}'}
  unknown applied: {of: members, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","data":{"a":"b"}', item: ',"u#":1', end: '}', between: ''}
  members applied twice: {of: members, media: application/apply-patch+yaml, start: '{"apiVersion":"v1","kind":"ConfigMap","data":{', item: '"k#":"v","k#":"v"', end: '}}'}
