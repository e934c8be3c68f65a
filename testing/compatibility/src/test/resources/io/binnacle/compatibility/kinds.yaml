# One object of every kind that a client may write, that needs no controller to be accepted, and that
# client-side apply leaves alone when it is applied again. (A PodDisruptionBudget it patches always,
# and lists that are atomic it patches where the server sets defaults in them.)
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {suite: kinds}
data:
  color: blue
  size: "3"
---
apiVersion: v1
kind: Secret
metadata:
  name: password
  labels: {suite: kinds}
data:
  password: czNjcmV0
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: robot
  labels: {suite: kinds}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  labels: {suite: kinds, app: web}
spec:
  serviceAccountName: robot
  containers:
    - name: web
      image: nginx:1.29
      ports:
        - containerPort: 80
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {cpu: 200m, memory: 128Mi}
      env:
        - name: COLOR
          valueFrom:
            configMapKeyRef: {name: settings, key: color}
      readinessProbe:
        httpGet: {path: /, port: 80}
  volumes:
    - name: settings
      configMap: {name: settings}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  labels: {suite: kinds}
spec:
  selector: {app: web}
  ports:
    - name: http
      port: 80
      targetPort: 80
---
apiVersion: v1
kind: Endpoints
metadata:
  name: outside
  labels: {suite: kinds}
subsets:
  - addresses:
      - ip: 192.0.2.1
    ports:
      - name: http
        port: 80
        protocol: TCP
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: outside-1
  labels: {suite: kinds, kubernetes.io/service-name: outside}
addressType: IPv4
ports:
  - name: http
    port: 80
    protocol: TCP
endpoints:
  - addresses: [192.0.2.1]
    conditions: {}
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk
  labels: {suite: kinds}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: slow
  hostPath: {path: /tmp/disk}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: disk
  labels: {suite: kinds}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: slow
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: ReplicationController
metadata:
  name: old-web
  labels: {suite: kinds}
spec:
  replicas: 1
  selector: {app: old-web}
  template:
    metadata:
      labels: {app: old-web}
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: v1
kind: LimitRange
metadata:
  name: limits
  labels: {suite: kinds}
spec:
  limits:
    - type: Container
      max: {cpu: "4"}
      default: {cpu: "4"}
      defaultRequest: {cpu: "4"}
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: quota
  labels: {suite: kinds}
spec:
  hard: {pods: "100"}
---
apiVersion: v1
kind: PodTemplate
metadata:
  name: template
  labels: {suite: kinds}
template:
  metadata:
    labels: {app: template}
  spec:
    containers:
      - name: web
        image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {suite: kinds}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-set
  labels: {suite: kinds}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web-set}
  template:
    metadata:
      labels: {app: web-set}
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: database
  labels: {suite: kinds}
spec:
  serviceName: database
  replicas: 1
  selector:
    matchLabels: {app: database}
  template:
    metadata:
      labels: {app: database}
    spec:
      containers:
        - name: database
          image: postgres:18
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
  labels: {suite: kinds}
spec:
  selector:
    matchLabels: {app: agent}
  template:
    metadata:
      labels: {app: agent}
    spec:
      containers:
        - name: agent
          image: busybox
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: agent-1
  labels: {suite: kinds}
revision: 1
data: {spec: {}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: once
  labels: {suite: kinds}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: once
          image: busybox
          command: [sh, -c, "true"]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nightly
  labels: {suite: kinds}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: nightly
              image: busybox
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
  labels: {suite: kinds}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 1
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 80}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  labels: {suite: kinds}
spec:
  ingressClassName: front
  rules:
    - host: web.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port: {number: 80}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: front
  labels: {suite: kinds}
spec:
  controller: example.com/front
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: closed
  labels: {suite: kinds}
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: reader
  labels: {suite: kinds}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: reader
  labels: {suite: kinds}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects:
  - kind: User
    apiGroup: rbac.authorization.k8s.io
    name: alice
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: node-reader
  labels: {suite: kinds}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: node-reader
  labels: {suite: kinds}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: node-reader}
subjects:
  - kind: Group
    apiGroup: rbac.authorization.k8s.io
    name: operators
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: leader
  labels: {suite: kinds}
spec:
  holderIdentity: nobody
  leaseDurationSeconds: 15
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: important
  labels: {suite: kinds}
value: 1000
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: slow
  labels: {suite: kinds}
provisioner: example.com/slow
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: slow.example.com
  labels: {suite: kinds}
spec:
  attachRequired: false
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: sandbox
  labels: {suite: kinds}
handler: sandbox
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: batch-work
  labels: {suite: kinds}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 5
    limitResponse: {type: Reject}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: batch-work
  labels: {suite: kinds}
spec:
  priorityLevelConfiguration: {name: batch-work}
  matchingPrecedence: 5000
---
apiVersion: v1
kind: Node
metadata:
  name: hollow
  labels: {suite: kinds}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: anchors.example.com
  labels: {suite: kinds}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: anchors, singular: anchor, kind: Anchor}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object}
