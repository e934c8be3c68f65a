# The kinds that kinds.yaml leaves out because they concern the whole server or need not be described. Lists
# that are atomic say all that the server would set in them: client-side apply would patch them always.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: idle
webhooks:
  - name: idle.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    clientConfig: {url: "https://127.0.0.1:1/"}
    rules:
      - {apiGroups: [idle.example.com], apiVersions: [v1], operations: [CREATE], resources: [idlers], scope: "*"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: idle
webhooks:
  - name: idle.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    clientConfig: {service: {name: idle, namespace: default}}
    rules:
      - {apiGroups: [idle.example.com], apiVersions: [v1], operations: [CREATE], resources: [idlers], scope: "*"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: idle.example.com
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [idle.example.com], apiVersions: [v1], operations: [CREATE], resources: [idlers], scope: "*"}
  validations:
    - expression: "true"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: idle.example.com
spec:
  policyName: idle.example.com
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: idle.example.com
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
      - {apiGroups: [idle.example.com], apiVersions: [v1], operations: [CREATE], resources: [idlers], scope: "*"}
  mutations:
    - patchType: JSONPatch
      jsonPatch: {expression: "[JSONPatch{op: \"test\", path: \"/kind\", value: \"Pod\"}]"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: idle.example.com
spec:
  policyName: idle.example.com
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata:
  name: idle
spec:
  drivers:
    - {name: disk.example.com, nodeID: idle, topologyKeys: [example.com/zone]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata:
  name: room
storageClassName: slow
capacity: 10Gi
nodeTopology: {}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata:
  name: idle
spec:
  attacher: disk.example.com
  nodeName: idle
  source: {persistentVolumeName: none}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata:
  name: idle
driverName: disk.example.com
parameters: {speed: "1"}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata:
  name: idle
spec:
  cidrs: [10.201.0.0/24]
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata:
  name: 10.201.0.9
spec:
  parentRef: {resource: services, namespace: default, name: idle}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: idle.example.com
spec:
  selectors:
    - cel: {expression: 'device.driver == "idle.example.com"'}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: idle
spec:
  devices:
    requests:
      - name: one
        exactly: {deviceClassName: idle.example.com, allocationMode: ExactCount, count: 1}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: idle
spec:
  spec:
    devices:
      requests:
        - name: one
          exactly: {deviceClassName: idle.example.com, allocationMode: ExactCount, count: 1}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  name: idle
spec:
  driver: idle.example.com
  nodeName: idle
  pool: {name: idle, generation: 1, resourceSliceCount: 1}
  devices:
    - name: one
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: idle
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISE1HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCQ0ppUVdnTnd0VXIyNDMrWDNNNU4xczdXY1l5bTdXZXZLZHZkYVlERytJYy8rSS9SSWFrVE8wMVdkeUVWV1BqCnBoNFBSSzJxWkJZWjh3RVZEbnFkb1lDZ0FEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUF3T09NZjltc0Ftek4KS0FTT2tYV3hXT0JhT2RYZ0svWUhsdW1XT0NRTWpob0NJUUNmTERESUhmNnZFdXFsR0gwWGxNQ2gwWU5YY0RwRwpEdGpDaW1zcUJxbWIzdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
  signerName: example.com/idle
  usages: [client auth]
---
apiVersion: v1
kind: Event
metadata:
  name: idle.1
involvedObject: {kind: ConfigMap, name: idle, namespace: NAMESPACE}
reason: Idle
message: nothing happens
type: Normal
source: {component: nobody}
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: older
spec:
  maxReplicas: 3
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: idle}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1.idle.example.com
spec:
  group: idle.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
