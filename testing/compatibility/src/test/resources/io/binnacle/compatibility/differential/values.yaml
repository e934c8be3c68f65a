# What RandomValues and RandomCrd draw from. Times are in 2001, and addresses and node ports are in the static bands of
# their ranges, so that Placeholders can tell them from those that a server chooses. URLs lead to loopback.

# By type name, format or type.
types:
  Quantity: ["1", "2", 100m, 1500m, "0.5", 64Mi, 1Gi, 1024Mi, 2Gi, 1e3, "0", "0.0001", "-1", 1]
  IntOrString: &intOrString [0, 1, 2, 80, 25%, 100%, http, -1]
  int-or-string: *intOrString
  MicroTime: ["2001-02-03T04:05:06.000007Z", "2001-02-03T04:05:06.000000+01:00"]
  date-time: ["2001-02-03T04:05:06Z", "2001-02-03T04:05:06+01:00"]
  byte: [YQ==, YWJj, e30=]
  string: [a, a, a, b, b, web, data, example.com, example.com/a, A, a b, "é \U0001F680 <a>\u2028"]
  integer: [0, 1, 1, 1, 2, 2, 3, 10, 60, 100, 3600, -1, 2147483647]
  number: [0, 1, 1.5, -2]
  boolean: [true, true, false]
  object:
  - {}
  - {a: 1}
  - {a: {b: [c]}}
  - {apiVersion: v1, kind: Thing, metadata: {name: a}}
  - {apiVersion: v1, kind: Thing, metadata: {creationTimestamp: null, labels: {}}}
  any: [1, a, 25%, true]
  key: [a, a, b, app, example.com/a, a b]

# Strings and integers, by a regular expression for the end of the field's path. The first match counts.
fields:
  'clusterIPs?': [None, 10.96.0.40, 10.96.0.41, 10.0.0.1, "fd00::1"]
  'nodePort|healthCheckNodePort': [0, 30010, 30011, 80]
  '\w*[pP]ort|number': [80, 80, 443, 8080, 0, 70000]
  '\w*(CIDRs?|cidrs?)|except|loadBalancerSourceRanges': [10.1.0.0/16, 10.1.2.0/24, "fd00:1::/64", 10.1.2.3/24]
  'ips?|\w*IPs?|address(es)?|nameservers': [10.1.2.3, 10.1.2.4, "fd00:1::3", 010.1.2.3, 169.254.0.1]
  'fieldPath': [metadata.name, spec.nodeName, status.podIP, "metadata.labels['a']"]
  'resourceFieldRef.resource': [limits.cpu, requests.memory]
  'items.path|subPath\w*|(serviceAccountToken|clusterTrustBundle|fileKeyRef).path': [a, a/b, ../a]
  '\w*[pP]ath|nonResourceURLs': [/a, /a, /b, /a/b, /, a]
  'url': ["https://127.0.0.1:1/a", "http://127.0.0.1:1"]
  'image|reference': [nginx, "nginx:1.29", "nginx:latest", " a"]
  'finalizers': [example.com/a, example.com/a, example.com/b, orphan, foregroundDeletion, kubernetes, a]
  'apiVersions?': [v1, v1, apps/v1, example.com/v1]
  'apiGroups?': ["", apps, example.com, rbac.authorization.k8s.io]
  'kind': [Deployment, Node, User, Group, ServiceAccount, Role, ClusterRole, PersistentVolumeClaim, Thing]
  'verbs': [get, list, "*"]
  'resources': [things, things/status, others]
  'operator': [In, NotIn, Exists, DoesNotExist, Equal]
  'conditions.status': ["True", "True", "False", Unknown]
  'conditions.type': [Ready, Ready, Available, Complete, Failed, Approved, Denied, Suspended, PodScheduled, example.com/a]
  'reason': [Because, Other]
  'metrics.type|currentMetrics.type': [Resource, Pods, Object, External, ContainerResource]
  'target.type': [Utilization, Value, AverageValue]
  'policies.type': [Pods, Percent]
  'resourceName|resource.name': [cpu, memory]
  '\w*[eE]xpression': ["true", "'a'", "object.metadata.name == 'a'", "1 +"]
  'schedule': ["*/5 * * * *", "@daily", "TZ=UTC 0 0 * * *", "61 * * * *"]
  'timeZone': [Etc/UTC, Europe/Berlin, Local]
  'host(name)?s?|externalName|searches': [a, a.example.com, "*.example.com"]
  'driver|provisioner|attacher|driverName': [example.com, csi.example.com]
  'managedBy|controller|signerName|appProtocol': [example.com/a, example.com/b]
  'protocol': [TCP, UDP, SCTP]
  '\w*[mM]ode': [256, 420, 511, 512]
  'expirationSeconds': [600, 3600, 10]
  '\w*Indexes': ["0", 0-1, "1,3"]
  '(container|ephemeralContainer)Statuses.name|(targetC|c)ontainerName': [app, app, init, a]
  'volume(Mounts|Devices).name': [data, data, a]

# The keys of maps, likewise.
keys:
  'limits|requests|capacity|allocatable|allocatedResources|overhead|podFixed|min|max\w*|default(Request)?':
    [cpu, cpu, memory, memory, storage, ephemeral-storage, hugepages-2Mi, example.com/gpu, pods]
  'hard|used': [pods, cpu, requests.cpu, limits.memory, count/jobs.batch, services]
  'annotations':
    - a
    - a
    - example.com/a
    - a b
    - kubectl.kubernetes.io/last-applied-configuration
    - kubernetes.io/service-account.name
    - kubernetes.io/ingress.class
    - deprecated.daemonset.template.generation
    - controller.kubernetes.io/pod-deletion-cost
    - service.kubernetes.io/topology-mode
    - volume.beta.kubernetes.io/storage-class
  'nodeSelector': [a, kubernetes.io/os, beta.kubernetes.io/arch]

# The part of ObjectMeta that is edited.
metadata:
  properties:
    labels: &map {type: object, additionalProperties: {type: string}}
    annotations: *map
    finalizers: {type: array, items: {type: string}}
    generation: {type: integer}
    deletionGracePeriodSeconds: {type: integer}
    ownerReferences:
      type: array
      items:
        type: object
        required: [apiVersion, kind, name, uid]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          name: {type: string}
          uid: {type: string}
          controller: {type: boolean}
          blockOwnerDeletion: {type: boolean}

# The schemas that the fields of a CRD are built from.
crdFields:
- {type: string}
- {type: string, default: a}
- {type: string, default: b, nullable: true}
- {type: string, enum: [a, b]}
- {type: string, maxLength: 3, pattern: "^[a-z]*$"}
- {type: string, format: date-time}
- {type: string, maxLength: 20, x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]}
- {type: integer}
- {type: integer, default: 1}
- {type: integer, minimum: 1, maximum: 10}
- {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf}, {rule: self < 100}]}
- {type: number}
- {type: number, default: 1, maximum: 1, x-kubernetes-validations: [{rule: self == oldSelf}]}
- {type: array, items: {type: number}, x-kubernetes-list-type: set}
- {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-validations: [{rule: self == oldSelf}]}
- {type: boolean, default: true}
- {x-kubernetes-int-or-string: true}
- {x-kubernetes-preserve-unknown-fields: true}
- {type: object, x-kubernetes-preserve-unknown-fields: true}
- {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-embedded-resource: true}
- {type: object, additionalProperties: {type: string}, x-kubernetes-map-type: atomic}
- {type: array, items: {type: string}}
- {type: array, items: {type: string}, x-kubernetes-list-type: set}
- type: array
  items: &item
    type: object
    required: [name]
    properties: {name: {type: string}, value: {type: integer, default: 1}, note: {type: string}}
- {type: array, items: *item, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name]}
- {type: array, items: *item, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name, value]}
