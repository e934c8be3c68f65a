# How ValidateChartsIT changes a workload of a chart from applications.yaml. It also damages random fields.
#
# A mutation has merge patches for these targets, in which a key that ends with + appends to a list:
#   workload, template (of its Pods), pod (the template's spec), container, claim (the first of each), or a kind.
# `for` is a pattern for the kinds of workloads that it suits.

# The Pod template moves into one of these.
shapes:
  Deployment:
    {apiVersion: apps/v1, kind: Deployment, spec: {replicas: 3, selector: &selector {matchLabels: {shape: changed}}}}
  StatefulSet:
    apiVersion: apps/v1
    kind: StatefulSet
    spec:
      replicas: 2
      serviceName: headless
      selector: *selector
      volumeClaimTemplates:
        - {metadata: {name: state}, spec: &storage {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
  DaemonSet: {apiVersion: apps/v1, kind: DaemonSet, spec: {selector: *selector}}
  Job: {apiVersion: batch/v1, kind: Job, spec: {template: &once {spec: {restartPolicy: Never}}}}
  indexed Job: {apiVersion: batch/v1, kind: Job, spec: {completionMode: Indexed, completions: 2, parallelism: 2, template: *once}}
  CronJob: {apiVersion: batch/v1, kind: CronJob, spec: {schedule: "@hourly", jobTemplate: {spec: {template: *once}}}}

# What a mutation patches if the case has no object of the kind.
missing:
  Namespace: {apiVersion: v1, kind: Namespace, metadata: {}}
  LimitRange: {apiVersion: v1, kind: LimitRange, metadata: {name: limits}}
  ResourceQuota: {apiVersion: v1, kind: ResourceQuota, metadata: {name: quota}}
  ConfigMap: {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}
  Service: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{name: http, port: 80}]}}
  PersistentVolumeClaim: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: *storage}

policies:
  ordinal-names:
    matchConstraints: &pods {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
    validations: [{expression: "object.metadata.name.matches('-[01]$')"}]
  first-index:
    matchConstraints: *pods
    validations:
      - expression: "object.metadata.labels[?'batch.kubernetes.io/job-completion-index'].orValue('0') == '0'"
  only-controllers:
    matchConstraints: &dependents
      resourceRules:
        - apiGroups: ["*"]
          apiVersions: [v1]
          operations: [CREATE]
          resources: [pods, replicasets, controllerrevisions]
    validations:
      - expression: >-
          request.userInfo.username.matches('^system:serviceaccount:kube-system:.*-controller$')
          && 'system:serviceaccounts:kube-system' in request.userInfo.groups
  no-daemons:
    matchConstraints: *pods
    validations: [{expression: "!request.userInfo.username.endsWith(':daemon-set-controller')"}]
  owned:
    matchConstraints: *dependents
    validations: [{expression: "object.metadata.ownerReferences.exists(owner, owner.controller && owner.kind != 'DaemonSet')"}]
  team-label:
    matchConstraints:
      resourceRules:
        - {apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [jobs, replicasets, persistentvolumeclaims]}
    validations: [{expression: "object.metadata.?labels.?team.hasValue()"}]

# Before the installation.
cluster:
  baseline: &baseline {Namespace: {metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}}
  restricted: &restricted {Namespace: {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}}
  ordinal-names: {for: StatefulSet, Namespace: {metadata: {labels: {ordinal-names: "on"}}}}
  first-index: {for: .*Job, Namespace: {metadata: {labels: {first-index: "on"}}}}
  only-controllers: {Namespace: {metadata: {labels: {only-controllers: "on"}}}}
  no-daemons: {Namespace: {metadata: {labels: {no-daemons: "on"}}}}
  owned: {Namespace: {metadata: {labels: {owned: "on"}}}}
  team-label: {Namespace: {metadata: {labels: {team-label: "on"}}}}
  team-label on Pods: {Namespace: {metadata: {labels: {team-label: "on"}}}, template: {metadata: {labels: {team: a}}}}
  small claims: {LimitRange: {spec: {limits+: [{type: PersistentVolumeClaim, max: {storage: 10Gi}}]}}}
  default resources: &defaults {LimitRange: {spec: {limits: [{type: Container, default: {cpu: 500m, memory: 512Mi}}]}}}
  small containers: {LimitRange: {spec: {limits: [{type: Container, max: {cpu: 1, memory: 1Gi}}]}}}
  three Pods: {ResourceQuota: {spec: {hard: {pods: 3}}}}
  two Pods: {ResourceQuota: {spec: {hard: {pods: 2}}}}
  CPU quota: {<<: *defaults, ResourceQuota: {spec: {hard: {requests.cpu: 1600m}}}}
  memory quota: {ResourceQuota: {spec: {hard: {limits.memory: 2Gi}}}}
  storage quota: {ResourceQuota: {spec: {hard: {requests.storage: 12Gi}}}}
  object counts:
    ResourceQuota: {spec: {hard: {configmaps: 2, services.nodeports: 0, count/replicasets.apps: 1, persistentvolumeclaims: 2}}}

# Valid in most clusters.
ordinary:
  new image: {container: {image: "example.com/app:2"}}
  Pod annotation: {template: {metadata: {annotations: {checksum: a}}}}
  no replicas: {for: Deployment|StatefulSet, workload: {spec: {replicas: 0}}}
  one replica: {for: Deployment|StatefulSet, workload: {spec: {replicas: 1}}}
  four replicas: {for: Deployment|StatefulSet, workload: {spec: {replicas: 4}}}
  recreate: {for: Deployment, workload: {spec: {strategy: {type: Recreate, rollingUpdate: null}}}}
  no surge: {for: Deployment, workload: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}}
  parallel: {for: StatefulSet, workload: {spec: {podManagementPolicy: Parallel}}}
  later ordinals: {for: StatefulSet, workload: {spec: {ordinals: {start: 1}}}}
  suspended: {for: .*Job, workload: {spec: {suspend: true}}}
  more CPU: {container: {resources: {requests: {cpu: 700m}, limits: {cpu: 700m}}}}
  less CPU: {container: {resources: {requests: {cpu: 10m}, limits: {cpu: 500m}}}}
  no resources: {container: {resources: null}}
  TCP probe: {container: {livenessProbe: {httpGet: null, exec: null, grpc: null, tcpSocket: {port: 80}}}}
  host network: {pod: {hostNetwork: true}}
  ephemeral volume: {pod: {volumes+: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: *storage}}}]}}
  claim: {PersistentVolumeClaim: {}}
  large claim: {for: StatefulSet, claim: {spec: {resources: {requests: {storage: 50Gi}}}}}
  other port: {Service: {spec: {ports: [{name: http, port: 8080}]}}}
  node port: {Service: {spec: {type: NodePort}}}
  immutable: {ConfigMap: {immutable: true}}
  Helm hook: {workload: {metadata: {annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}}}
  Argo CD hook: {for: Job, workload: {metadata: {annotations: {argocd.argoproj.io/hook: PreSync}}}}
  forced by Flux: {workload: {metadata: {annotations: {kustomize.toolkit.fluxcd.io/force: enabled}}}}

# Most of these fail only in a controller, or only with server-side apply.
risky:
  name of 52: {workload: {metadata: {name: a-name-of-fifty-two-characters-leaves-just-enough-rm}}}
  name of 62: {workload: {metadata: {name: a-name-of-sixty-two-characters-is-too-long-for-several-labels0}}}
  name with a dot: {workload: {metadata: {name: web.v2}}}
  claim label: {for: StatefulSet, claim: {metadata: {labels: {chart: db-1.0+build}}}}
  claim name: {for: StatefulSet, claim: {metadata: {name: State_1}}}
  claim without modes: {for: StatefulSet, claim: {spec: {accessModes: null}}}
  service name: {for: StatefulSet, workload: {spec: {serviceName: a.b}}}
  Job label: {for: CronJob, workload: {spec: {jobTemplate: {metadata: {labels: {chart: db-1.0+build}}}}}}
  Job annotation: {for: CronJob, workload: {spec: {jobTemplate: {metadata: {annotations: {not valid: a}}}}}}
  Pod finalizer: {template: {metadata: {finalizers: [not valid]}}}
  large ephemeral volume:
    pod:
      volumes+:
        - {name: large, ephemeral: {volumeClaimTemplate: {spec: {<<: *storage, resources: {requests: {storage: 50Gi}}}}}}
  mount without a volume: {container: {volumeMounts+: [{name: missing, mountPath: /missing}]}}
  image with a space: {container: {image: "example.com/app:2 "}}
  no image: {container: {image: null}}
  repeated variable: {container: {env+: [{name: A, value: a}, {name: A, value: b}]}}
  privileged: {container: {securityContext: {privileged: true, allowPrivilegeEscalation: null}}}
  host path: {pod: {volumes+: [{name: host, hostPath: {path: /}}]}}
  own priority: {pod: {priority: 5}}
  overhead: {pod: {overhead: {cpu: 10m}}}
  high request: {container: {resources: {requests: {cpu: 2}, limits: null}}}
  managed fields:
    ConfigMap: {metadata: {managedFields: [{manager: a, operation: Update, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {}}]}}
  UID: {ConfigMap: {metadata: {uid: 0b0e6f0e-0000-4000-8000-000000000000}}}
  resource version: {ConfigMap: {metadata: {resourceVersion: "1"}}}
  timestamp: {ConfigMap: {metadata: {creationTimestamp: yesterday}}}
  null timestamp: {Service: {status: {loadBalancer: {}}}}
  low node port: {Service: {spec: {type: NodePort, ports: [{port: 80, nodePort: 80}]}}}

upgrade:
  next image: {container: {image: "example.com/app:3"}}
  heavier image: {container: {image: "example.com/app:3", resources: {requests: {cpu: 450m}, limits: {cpu: 1}}}}
  new selector:
    for: Deployment|StatefulSet|DaemonSet
    workload: {spec: {selector: {matchLabels: {version: b}}}}
    template: {metadata: {labels: {version: b}}}
  new data: {ConfigMap: {data: {new: a}}}
  headless: {Service: {spec: {clusterIP: None}}}
  back to a cluster IP: {Service: {spec: {type: null, clusterIP: null}}}
  smaller claim: {PersistentVolumeClaim: {spec: {resources: {requests: {storage: 1Gi}}}}}
  no security context: {container: {securityContext: null}}
  now baseline: *baseline
  now restricted: *restricted
