# A valid object of every kind, and one more for each type or mode. Sequences start from these, and edit them by their
# schemas. An object without a name is named web, or $name if it is cluster-scoped.
shared:
- &container
  name: app
  image: nginx:1.29
  ports: [{containerPort: 80}]
  resources: {requests: {cpu: 100m}, limits: {cpu: "1"}}
- &pod {containers: [*container]}
- &template {metadata: {labels: {app: web}}, spec: *pod}
- &jobTemplate {spec: {restartPolicy: Never, containers: [*container]}}
- &selector {matchLabels: {app: web}}
- &pvc {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- &port {name: http, port: 80}
- &rule {apiGroups: [none.example.com], apiVersions: [v1], operations: [CREATE], resources: [things]}
- &webhook
  name: a.example.com
  clientConfig: {url: "https://127.0.0.1:1/a"}
  rules: [*rule]
  sideEffects: None
  admissionReviewVersions: [v1]
- &devices {devices: {requests: [{name: a, exactly: {deviceClassName: a}}]}}
- &access {resourceAttributes: {namespace: $name, verb: get, resource: pods}}
- &scaled {apiVersion: apps/v1, kind: Deployment, name: web}
- &subjects [{kind: User, name: a}, {kind: ServiceAccount, name: a, namespace: a}]

objects:
- {apiVersion: v1, kind: Binding, metadata: {name: web}, target: {kind: Node, name: a}}
- {apiVersion: v1, kind: ConfigMap, data: {a: "1", b: "2"}}
- {apiVersion: v1, kind: ConfigMap, binaryData: {a: AAEC}}
- {apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.1.2.3}], ports: [*port]}]}
- {apiVersion: v1, kind: Event, involvedObject: {kind: Pod, name: a, namespace: $name}, reason: Because, type: Normal}
- {apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
- {apiVersion: v1, kind: LimitRange, spec: {limits: [{type: PersistentVolumeClaim, min: {storage: 1Gi}}]}}
- {apiVersion: v1, kind: Namespace}
- {apiVersion: v1, kind: Node, spec: {podCIDR: 10.1.2.0/24}, status: {capacity: {cpu: "2"}}}
- {apiVersion: v1, kind: Node, spec: {taints: [{key: a, effect: NoSchedule}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, spec: *pvc}
- {apiVersion: v1, kind: PersistentVolumeClaim, spec: {<<: *pvc, dataSource: {kind: PersistentVolumeClaim, name: a}}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], csi: {driver: example.com, volumeHandle: a}}
- {apiVersion: v1, kind: Pod, spec: *pod}
- {apiVersion: v1, kind: Pod, spec: {containers: [*container], nodeName: a}}
- {apiVersion: v1, kind: Pod, spec: {containers: [*container], schedulingGates: [{name: a}]}}
- apiVersion: v1
  kind: Pod
  spec:
    nodeName: a
    initContainers: [{name: init, image: busybox}]
    containers:
    - name: app
      image: nginx
      env: [{name: A, value: a}]
      readinessProbe: {httpGet: {port: 80}}
      volumeMounts: [{name: data, mountPath: /a}]
    volumes: [{name: data, emptyDir: {}}]
- {apiVersion: v1, kind: PodTemplate, template: *template}
- {apiVersion: v1, kind: ReplicationController, spec: {template: *template}}
- {apiVersion: v1, kind: ResourceQuota, spec: {hard: {pods: "4", requests.cpu: "1"}}}
- {apiVersion: v1, kind: Secret, type: Opaque, data: {a: YQ==}}
- {apiVersion: v1, kind: Secret, stringData: {a: b}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/basic-auth, stringData: {username: a}}
- {apiVersion: v1, kind: ServiceAccount}
- {apiVersion: v1, kind: Service, spec: {type: ClusterIP, selector: {app: web}, ports: [*port]}}
- {apiVersion: v1, kind: Service, spec: {clusterIP: None, ports: [*port]}}
- {apiVersion: v1, kind: Service, spec: {type: NodePort, ports: [*port, {name: dns, port: 53, protocol: UDP}]}}
- {apiVersion: v1, kind: Service, spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [*port]}}
- {apiVersion: v1, kind: Service, spec: {type: ExternalName, externalName: example.com}}

- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, webhooks: [*webhook]}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, webhooks: [*webhook]}
- apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  spec:
    matchConstraints: {resourceRules: [*rule]}
    reinvocationPolicy: Never
    mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, spec: {policyName: a}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  spec: {matchConstraints: {resourceRules: [*rule]}, validations: [{expression: "true"}]}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  spec: {policyName: a, validationActions: [Deny]}

- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.$name.example.com}
  spec:
    group: $name.example.com
    scope: Namespaced
    names: {plural: things, kind: Thing}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {a: {type: string}}}}}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.$name.example.com}
  spec: {group: $name.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 1}

- {apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {a: 1}}
- {apiVersion: apps/v1, kind: DaemonSet, spec: {selector: *selector, template: *template}}
- {apiVersion: apps/v1, kind: DaemonSet, spec: {selector: *selector, template: *template, updateStrategy: {type: OnDelete}}}
- {apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2, selector: *selector, template: *template}}
- {apiVersion: apps/v1, kind: Deployment, spec: {selector: *selector, template: *template, strategy: {type: Recreate}}}
- {apiVersion: apps/v1, kind: ReplicaSet, spec: {selector: *selector, template: *template}}
- {apiVersion: apps/v1, kind: StatefulSet, spec: {selector: *selector, template: *template, updateStrategy: {type: OnDelete}}}
- apiVersion: apps/v1
  kind: StatefulSet
  spec: {serviceName: web, selector: *selector, template: *template, volumeClaimTemplates: [{metadata: {name: data}, spec: *pvc}]}

- {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview}
- {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {audiences: [a]}}
- {apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: a}}
- {apiVersion: authorization.k8s.io/v1, kind: LocalSubjectAccessReview, spec: {<<: *access, user: a}}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectAccessReview, spec: *access}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectRulesReview, spec: {namespace: $name}}
- {apiVersion: authorization.k8s.io/v1, kind: SubjectAccessReview, spec: {<<: *access, user: nobody}}

- {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: *scaled, maxReplicas: 3}}
- {apiVersion: autoscaling/v1, kind: Scale, metadata: {name: web}, spec: {replicas: 1}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: *scaled, maxReplicas: 3}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec:
    scaleTargetRef: *scaled
    maxReplicas: 3
    metrics: [{type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: "1"}}}]
    behavior: {scaleDown: {stabilizationWindowSeconds: 60}}

- {apiVersion: batch/v1, kind: CronJob, spec: {schedule: "*/5 * * * *", jobTemplate: {spec: {template: *jobTemplate}}}}
- {apiVersion: batch/v1, kind: Job, spec: {template: *jobTemplate}}
- {apiVersion: batch/v1, kind: Job, spec: {template: *jobTemplate, suspend: true}}
- {apiVersion: batch/v1, kind: Job, spec: {template: *jobTemplate, completionMode: Indexed, completions: 2, parallelism: 2}}

- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  spec:
    signerName: example.com/a
    usages: [client auth]
    request: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISU1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RGQyVmlNRmt3RXdZ\
      SEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRApRZ0FFS2swOWRwNTB4b2lML1NUK1NudVNpbDlrdTNINTlTQ1FSQ0hRS0RQamxOL3Ur\
      NTB3VHlTcmdwNStNcjlkCklZOGlLVUw5aW9NK1d3dFphc09iMk1Wa3pxQUFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURneFpY\
      MEJray8KUUFFeTB1Tkc5azF4Y1VraXFDanV5NkhLR0s3eGwvY2Fxd0lnWnMrMXdONDNWTUhlWlpqWlNzbkFrVlpsczNtVQpWRW9N\
      cFNjSXd5ZUhFdzQ9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo="
- apiVersion: certificates.k8s.io/v1
  kind: ClusterTrustBundle
  spec:
    trustBundle: |
      -----BEGIN CERTIFICATE-----
      MIHZMIGMoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcNMjYwMTAxMDAw
      MDAwWhcNMzYwMTAxMDAwMDAwWjAMMQowCAYDVQQDDAFhMCowBQYDK2VwAyEAgyCl
      GXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqjEzARMA8GA1UdEwEB/wQFMAMB
      Af8wBQYDK2VwA0EA1lTKuO8GcgKA1Y9emnmOqjwUBzKBgI6IEMsvYE9HIl1cpVrl
      RswXxjBThVSB7GQoihPqkKboS28ZnSVMFH/DAw==
      -----END CERTIFICATE-----
- apiVersion: certificates.k8s.io/v1
  kind: PodCertificateRequest
  spec:
    signerName: example.com/a
    podName: a
    podUID: a
    serviceAccountName: a
    serviceAccountUID: a
    nodeName: a
    nodeUID: a
    stubPKCS10Request: "MH8wMwIBADAAMCowBQYDK2VwAyEAgyClGXfYw4yopJJ8Zw31gh5El2GUXhXp77JqFQnSMOqgADAFBgMrZXADQQCL\
      jL4ys+C1AiJaYuz3mpwnGC/b+8F7IU3n4es6IRncSmvvWeq1gMPIWpgXOHrI4TVBc/mCwmyWQ1XL94n+Eq8H"
- apiVersion: certificates.k8s.io/v1beta1
  kind: PodCertificateRequest
  spec:
    signerName: example.com/a
    podName: a
    podUID: a
    serviceAccountName: a
    serviceAccountUID: a
    nodeName: a
    nodeUID: a
    pkixPublicKey: MCowBQYDK2VwAyEApOcxAWekdJyh/nRJ4m3ZGd3g7pAcPtvv09fo+VLrYEw=
    proofOfPossession: Uc+xttdeyFV7TFxl+Db/SE/FvV5atzDA7QCxH5gcD/O6T/K/KyUIxaK1bag1MvZAWKbSdwI8jshfX3XXb6fqDQ==
- {apiVersion: coordination.k8s.io/v1, kind: Lease, spec: {holderIdentity: a, leaseDurationSeconds: 10}}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [10.1.2.3]}], ports: [*port]}
- apiVersion: events.k8s.io/v1
  kind: Event
  eventTime: "2001-01-01T00:00:00.000000Z"
  reportingController: example.com/a
  reportingInstance: a
  action: Start
  reason: Because
  type: Normal
  regarding: {kind: Pod, name: a, namespace: $name}

- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  spec:
    priorityLevelConfiguration: {name: workload-low}
    rules: [{subjects: [{kind: User, user: {name: a}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/a]}]}]
- {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, spec: {type: Limited, limited: {limitResponse: {type: Reject}}}}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}

- {apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/a}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  spec:
    tls: [{hosts: [a.example.com], secretName: a}]
    rules: [{host: a.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]
- {apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 10.1.2.3}, spec: {parentRef: {group: example.com, resource: things, name: a}}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.1.0.0/16}}], ports: [{port: 80}]}]}
- {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: [10.2.0.0/24]}}

- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: a}
- {apiVersion: policy/v1, kind: Eviction, metadata: {name: web}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {maxUnavailable: 1, selector: *selector}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {minAvailable: 50%, selector: {}}}

- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, rules: [{nonResourceURLs: [/a], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, aggregationRule: {clusterRoleSelectors: [*selector]}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {kind: ClusterRole, name: a}, subjects: *subjects}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {kind: Role, name: a}, subjects: *subjects}

- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {selectors: [{cel: {expression: "true"}}]}}
- {apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule, spec: {deviceSelector: {pool: a}, taint: {key: a, effect: None, timeAdded: "2001-02-03T04:05:06Z"}}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, spec: *devices}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, spec: {spec: *devices}}
- {apiVersion: resource.k8s.io/v1beta1, kind: ResourceClaim, spec: &flat {devices: {requests: [{name: a, deviceClassName: a}]}}}
- {apiVersion: resource.k8s.io/v1beta1, kind: ResourceClaimTemplate, spec: {spec: *flat}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  spec: {driver: example.com, nodeName: a, pool: {name: a, generation: 1, resourceSliceCount: 1}, devices: [{name: a}]}

- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 10}
- {apiVersion: scheduling.k8s.io/v1beta1, kind: PodGroup, spec: {schedulingPolicy: {gang: {minCount: 2}}}}
- {apiVersion: scheduling.k8s.io/v1beta1, kind: Workload, spec: {podGroupTemplates: [{name: a, schedulingPolicy: {basic: {}}}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: [{name: example.com, nodeID: a}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: a, capacity: 1Gi}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: example.com}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, spec: {attacher: example.com, nodeName: a, source: {persistentVolumeName: a}}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: example.com, parameters: {a: b}}

- {apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, spec: {resource: {group: apps, resource: deployments}}}
