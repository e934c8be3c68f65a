# What kube-apiserver 1.36 makes of a manifest: the fields that it adds, with the functions of
# pkg/apis/*/v1/defaults.go, the strategies' PrepareForCreate, and the admission plugins as sources.
#
#   field: value        added when the manifest leaves it out
#   field: $any         added with a value that only the server knows
#   field: $copy other  added with the value of another field, if that is there
#   field: $fill other  what is missing in it is taken from another field
#   field: $root a.b    added with the value of a field of the object
#   field: $pull        Always for an image without a tag or with the tag latest, else IfNotPresent
#   field: {...}        when the field is there, so are those in it
#     $default: x       the field itself, added when it is not there
#     $append: [...]    what is appended to a list
#   field[]: {...}      for each item
#   ?a.b=x|y: {...}     only when a field has one of these values ("-" stands for none, "*" for any)

probe: &probe
  failureThreshold: 3
  periodSeconds: 10
  successThreshold: 1
  timeoutSeconds: 1
  httpGet: {path: /, scheme: HTTP}
  grpc: {service: ""}

handler: &handler
  httpGet: {path: /, scheme: HTTP}

container: &container
  terminationMessagePath: /dev/termination-log
  terminationMessagePolicy: File
  imagePullPolicy: $pull
  resources: {$default: {}}
  ports[]: {protocol: TCP}
  livenessProbe: *probe
  readinessProbe: *probe
  startupProbe: *probe
  lifecycle:
    postStart: *handler
    preStop: *handler
  env[]:
    valueFrom:
      fieldRef: {apiVersion: v1}
      resourceFieldRef: {divisor: "0"}

items: &items
  items[]:
    fieldRef: {apiVersion: v1}
    resourceFieldRef: {divisor: "0"}

podSpec: &podSpec
  dnsPolicy: ClusterFirst
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {$default: {}}
  terminationGracePeriodSeconds: 30
  serviceAccount: $copy serviceAccountName
  containers[]: *container
  initContainers[]: *container
  volumes[]:
    secret: {defaultMode: 420}
    configMap: {defaultMode: 420}
    downwardAPI: {<<: *items, defaultMode: 420}
    projected:
      defaultMode: 420
      sources[]:
        serviceAccountToken: {expirationSeconds: 3600}
        downwardAPI: *items
    hostPath: {type: ""}
    iscsi: {iscsiInterface: default}
    ephemeral:
      volumeClaimTemplate:
        metadata: {$default: {}}
        spec: {volumeMode: Filesystem}

template: &template
  metadata: {$default: {}}
  spec: *podSpec

v1/Pod:
  spec:
    <<: *podSpec
    # Of the pods themselves, not of their templates.
    containers[]: &ofPod
      <<: *container
      resources: {$default: {}, requests: $fill limits}
    initContainers[]: *ofPod
    ?hostNetwork=true:
      containers[]:
        ports[]: {hostPort: $copy containerPort}
    enableServiceLinks: true
    preemptionPolicy: PreemptLowerPriority
    ?priorityClassName=-: {priority: 0}
    ?priorityClassName=system-node-critical: {priority: 2000001000}
    tolerations:
      $append:
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  status: {$default: {phase: Pending, qosClass: $any}}

v1/PodTemplate:
  template: *template

v1/ReplicationController:
  metadata: {labels: $root spec.template.metadata.labels}
  spec: {replicas: 1, template: *template}
  status: {$default: {replicas: 0}}

apps/v1/Deployment:
  spec:
    replicas: 1
    progressDeadlineSeconds: 600
    revisionHistoryLimit: 10
    strategy:
      $default: {type: RollingUpdate}
      type: RollingUpdate
      ?type=RollingUpdate:
        rollingUpdate: {$default: {}, maxSurge: 25%, maxUnavailable: 25%}
    template: *template
  status: {$default: {}}

apps/v1/ReplicaSet:
  spec: {replicas: 1, template: *template}
  status: {$default: {replicas: 0}}

apps/v1/StatefulSet:
  spec:
    replicas: 1
    podManagementPolicy: OrderedReady
    revisionHistoryLimit: 10
    persistentVolumeClaimRetentionPolicy: {$default: {}, whenDeleted: Retain, whenScaled: Retain}
    updateStrategy:
      $default: {type: RollingUpdate}
      type: RollingUpdate
      ?type=RollingUpdate:
        rollingUpdate: {$default: {}, partition: 0}
    template: *template
    volumeClaimTemplates[]:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {$default: {}}
      spec: {volumeMode: Filesystem}
      status: {$default: {phase: Pending}}
  status: {$default: {availableReplicas: 0, replicas: 0}}

apps/v1/DaemonSet:
  metadata:
    annotations: {$default: {}, deprecated.daemonset.template.generation: "1"}
  spec:
    revisionHistoryLimit: 10
    updateStrategy:
      $default: {type: RollingUpdate}
      type: RollingUpdate
      ?type=RollingUpdate:
        rollingUpdate: {$default: {}, maxSurge: 0, maxUnavailable: 1}
    template: *template
  status: {$default: {currentNumberScheduled: 0, desiredNumberScheduled: 0, numberMisscheduled: 0, numberReady: 0}}

job: &job
  ?backoffLimitPerIndex=*: {backoffLimit: 2147483647}
  backoffLimit: 6
  ?completions=-:
    ?parallelism=-: {completions: 1}
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  template: *template
  ?podFailurePolicy=*: {podReplacementPolicy: Failed}
  podReplacementPolicy: TerminatingOrFailed
  podFailurePolicy:
    rules[]:
      onPodConditions[]: {status: "True"}

batch/v1/Job:
  spec:
    <<: *job
    manualSelector: false
    selector: $any
    template:
      metadata:
        $default: {}
        labels:
          $default: {}
          batch.kubernetes.io/controller-uid: $any
          batch.kubernetes.io/job-name: $root metadata.name
          controller-uid: $any
          job-name: $root metadata.name
      spec: *podSpec
  metadata: {labels: $root spec.template.metadata.labels}
  status: {$default: {}}

batch/v1/CronJob:
  spec:
    concurrencyPolicy: Allow
    failedJobsHistoryLimit: 1
    successfulJobsHistoryLimit: 3
    suspend: false
    jobTemplate:
      metadata: {$default: {}}
      # The server completes a job, not the template of one.
      spec: {template: *template}
  status: {$default: {}}

autoscaling/v2/HorizontalPodAutoscaler:
  spec:
    minReplicas: 1
    metrics:
      $default:
        - type: Resource
          resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}
    behavior:
      scaleUp:
        $default: {}
        stabilizationWindowSeconds: 0
        selectPolicy: Max
        policies:
          $default:
            - {type: Pods, value: 4, periodSeconds: 15}
            - {type: Percent, value: 100, periodSeconds: 15}
      scaleDown:
        $default: {}
        selectPolicy: Max
        policies:
          $default:
            - {type: Percent, value: 100, periodSeconds: 15}
  status: {$default: {currentMetrics: null, desiredReplicas: 0}}

autoscaling/v1/HorizontalPodAutoscaler:
  spec: {minReplicas: 1}
  status: {$default: {currentReplicas: 0, desiredReplicas: 0}}

policy/v1/PodDisruptionBudget:
  status: {$default: {currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0}}

v1/Service:
  spec:
    type: ClusterIP
    sessionAffinity: None
    ports[]: {protocol: TCP, targetPort: $copy port}
    ?sessionAffinity=ClientIP:
      sessionAffinityConfig: {$default: {clientIP: {timeoutSeconds: 10800}}}
    ?type=ClusterIP|NodePort|LoadBalancer:
      internalTrafficPolicy: Cluster
      clusterIP: $any
      clusterIPs: $any
      ipFamilies: [IPv4]
      ipFamilyPolicy: SingleStack
    ?type=NodePort|LoadBalancer:
      externalTrafficPolicy: Cluster
      ports[]: {nodePort: $any}
    ?externalIPs=*: {externalTrafficPolicy: Cluster}
    ?type=LoadBalancer: {allocateLoadBalancerNodePorts: true}
  status: {$default: {loadBalancer: {}}}

discovery.k8s.io/v1/EndpointSlice:
  ports[]: {name: "", protocol: TCP}
  endpoints[]:
    conditions: {$default: {}}

networking.k8s.io/v1/Ingress:
  status: {$default: {loadBalancer: {}}}

networking.k8s.io/v1/IngressClass:
  spec:
    parameters: {scope: Cluster}

networking.k8s.io/v1/NetworkPolicy:
  spec:
    ingress[]: &rule
      ports[]: {protocol: TCP}
    egress[]: *rule
    ?egress=-: {policyTypes: [Ingress]}
    policyTypes: [Ingress, Egress]

v1/PersistentVolume:
  metadata: {finalizers: [kubernetes.io/pv-protection]}
  spec:
    persistentVolumeReclaimPolicy: Retain
    volumeMode: Filesystem
    hostPath: {type: ""}
  status: {$default: {phase: Pending, lastPhaseTransitionTime: $any}}

v1/PersistentVolumeClaim:
  metadata: {finalizers: [kubernetes.io/pvc-protection]}
  spec:
    volumeMode: Filesystem
    dataSourceRef: $copy dataSource
  status: {$default: {phase: Pending}}

storage.k8s.io/v1/StorageClass:
  reclaimPolicy: Delete
  volumeBindingMode: Immediate

storage.k8s.io/v1/VolumeAttributesClass:
  metadata: {finalizers: [kubernetes.io/vac-protection]}

storage.k8s.io/v1/CSIDriver:
  spec:
    attachRequired: true
    fsGroupPolicy: ReadWriteOnceWithFSType
    podInfoOnMount: false
    requiresRepublish: false
    seLinuxMount: false
    storageCapacity: false
    volumeLifecycleModes: [Persistent]

v1/Secret:
  type: Opaque

v1/Namespace:
  metadata:
    labels: {$default: {}, kubernetes.io/metadata.name: $root metadata.name}
  spec: {$default: {finalizers: [kubernetes]}}
  status: {$default: {phase: Active}}

v1/LimitRange:
  spec:
    limits[]:
      ?type=Container:
        default: $fill max
        defaultRequest: $fill default

v1/ResourceQuota:
  status: {$default: {}}

scheduling.k8s.io/v1/PriorityClass:
  preemptionPolicy: PreemptLowerPriority

rbac.authorization.k8s.io/v1/RoleBinding: &binding
  roleRef: {apiGroup: rbac.authorization.k8s.io}
  subjects[]:
    ?kind=User|Group: {apiGroup: rbac.authorization.k8s.io}

rbac.authorization.k8s.io/v1/ClusterRoleBinding: *binding

flowcontrol.apiserver.k8s.io/v1/FlowSchema:
  status: {$default: {}}

flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration:
  spec:
    limited:
      nominalConcurrencyShares: 30
      lendablePercent: 0
      limitResponse:
        queuing: {handSize: 8, queueLengthLimit: 50, queues: 64}
  status: {$default: {}}

admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration:
  webhooks[]: &webhook
    failurePolicy: Fail
    matchPolicy: Equivalent
    namespaceSelector: {$default: {}}
    objectSelector: {$default: {}}
    timeoutSeconds: 10
    rules[]: {scope: "*"}
    clientConfig:
      service: {port: 443}

admissionregistration.k8s.io/v1/MutatingWebhookConfiguration:
  webhooks[]: {<<: *webhook, reinvocationPolicy: Never}

matching: &matching
  matchPolicy: Equivalent
  namespaceSelector: {$default: {}}
  objectSelector: {$default: {}}
  resourceRules[]: {scope: "*"}

admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy:
  spec:
    failurePolicy: Fail
    matchConstraints: *matching
  status: {$default: {}}

admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding:
  spec:
    matchResources: *matching

apiextensions.k8s.io/v1/CustomResourceDefinition:
  spec:
    conversion:
      $default: {strategy: None}
      webhook:
        clientConfig:
          service: {port: 443}
    names: {singular: $lower kind, listKind: $list kind}
  status: $any

apiregistration.k8s.io/v1/APIService:
  spec:
    service: {port: 443}
  status: $any
