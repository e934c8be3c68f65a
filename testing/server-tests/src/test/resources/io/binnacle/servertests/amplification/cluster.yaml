# The objects that exist during the sweep, so that admission and controllers have something to do with a probe's object.
objects:
- apiVersion: v1
  kind: Namespace
  metadata: {name: sweep, labels: {pod-security.kubernetes.io/warn: restricted}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: a}}
- {apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: a}}
- {apiVersion: v1, kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Container, defaultRequest: {memory: 1Ki}}]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: a}, spec: {hard: {pods: "100"}}}
- {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: web}, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {app: other}}, spec: {containers: [{name: a, image: a}]}}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: a}
  spec: {template: {metadata: {labels: {app: web, a: a}}, spec: {containers: [{name: a, image: a}]}}}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: a}, handler: a}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: a}, value: 1}
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: a}, spec: {}}
