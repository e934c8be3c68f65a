# Containers, probes, ports and environment stand in pods.yaml, volumes in volumes.yaml, resources in podresources.yaml.
source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default, labels: {app: a, tier: b}}
  spec: {containers: [{name: c, image: "nginx:1"}]}
created:
- {sent: {}, comes: {/spec/dnsPolicy: ClusterFirst}, source: SetDefaults_PodSpec}
- {sent: {/spec/dnsPolicy: Default}, comes: {/spec/dnsPolicy: Default}, source: SetDefaults_PodSpec}
- {sent: {/spec/dnsPolicy: ""}, comes: {/spec/dnsPolicy: ClusterFirst}, source: SetDefaults_PodSpec}
- {sent: {}, comes: {/spec/restartPolicy: Always}, source: SetDefaults_PodSpec}
- {sent: {/spec/restartPolicy: OnFailure}, comes: {/spec/restartPolicy: OnFailure}, source: SetDefaults_PodSpec}
- {sent: {}, comes: {/spec/securityContext: {}}, source: SetDefaults_PodSpec}
- {sent: {/spec/securityContext: {runAsUser: 0}}, comes: {/spec/securityContext: {runAsUser: 0}}, source: SetDefaults_PodSpec}
- {sent: {}, comes: {/spec/terminationGracePeriodSeconds: 30}, source: SetDefaults_PodSpec}
- {sent: {/spec/terminationGracePeriodSeconds: 0}, comes: {/spec/terminationGracePeriodSeconds: 0}, source: SetDefaults_PodSpec}
- {sent: {/spec/terminationGracePeriodSeconds: -5}, comes: {/spec/terminationGracePeriodSeconds: 1}, source: conversion.go Convert_v1_Pod_To_core_Pod}
- {sent: {}, comes: {/spec/schedulerName: default-scheduler}, source: SetDefaults_PodSpec}
- {sent: {/spec/schedulerName: mine}, comes: {/spec/schedulerName: mine}, source: SetDefaults_PodSpec}
- {sent: {}, comes: {/spec/enableServiceLinks: true}, source: SetDefaults_Pod}
- {sent: {/spec/enableServiceLinks: false}, comes: {/spec/enableServiceLinks: false}, source: SetDefaults_Pod}
- {sent: {}, comes: {/spec/hostNetwork: null, /spec/hostPID: null, /spec/hostUsers: null, /spec/shareProcessNamespace: null}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
- {sent: {/spec/hostUsers: true}, comes: {/spec/hostUsers: true}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
- {sent: {/spec/shareProcessNamespace: false}, comes: {/spec/shareProcessNamespace: false}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
# The account's older name.
- {sent: {}, comes: {/spec/serviceAccountName: null, /spec/serviceAccount: null}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
- {sent: {/spec/serviceAccount: a}, comes: {/spec/serviceAccountName: a, /spec/serviceAccount: a}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
- {sent: {/spec/serviceAccountName: a}, comes: {/spec/serviceAccountName: a, /spec/serviceAccount: a}, source: conversion.go Convert_core_PodSpec_To_v1_PodSpec}
- {sent: {/spec/serviceAccountName: a, /spec/serviceAccount: b}, comes: {/spec/serviceAccountName: a, /spec/serviceAccount: a}, source: conversion.go Convert_v1_PodSpec_To_core_PodSpec}
# Annotations of old.
- {sent: {/metadata/annotations: {pod.beta.kubernetes.io/init-containers: "[]", a: b}}, comes: {/metadata/annotations: {a: b}}, source: conversion.go dropInitContainerAnnotations}
- {sent: {/metadata/annotations: {pod.alpha.kubernetes.io/init-container-statuses: "[]", a: b}}, comes: {/metadata/annotations: {a: b}}, source: conversion.go dropInitContainerAnnotations}
# What is drawn from the network of the host.
- {sent: {/spec/hostNetwork: true, /spec/containers/0/ports: [{containerPort: 80}]}, comes: {/spec/containers/0/ports/0/hostPort: 80}, source: defaultHostNetworkPorts}
- {sent: {/spec/hostNetwork: true, /spec/containers/0/ports: [{containerPort: 80, hostPort: 80}]}, comes: {/spec/containers/0/ports/0/hostPort: 80}, source: defaultHostNetworkPorts}
- {sent: {/spec/hostNetwork: true, /spec/initContainers: [{name: i, ports: [{containerPort: 81}]}]}, comes: {/spec/initContainers/0/ports/0/hostPort: 81}, source: defaultHostNetworkPorts}
- {sent: {/spec/containers/0/ports: [{containerPort: 80}]}, comes: {/spec/containers/0/ports/0/hostPort: null}, source: defaultHostNetworkPorts}
# Containers.
- {sent: {}, comes: {/spec/containers/0/terminationMessagePath: /dev/termination-log, /spec/containers/0/terminationMessagePolicy: File}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/terminationMessagePath: /a}, comes: {/spec/containers/0/terminationMessagePath: /a}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/terminationMessagePolicy: FallbackToLogsOnError}, comes: {/spec/containers/0/terminationMessagePolicy: FallbackToLogsOnError}, source: SetDefaults_Container}
- {sent: {}, comes: {/spec/containers/0/resources: {}}, source: the Go type}
- {sent: {}, comes: {/spec/containers/0/imagePullPolicy: IfNotPresent}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: nginx}, comes: {/spec/containers/0/imagePullPolicy: Always}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: "nginx:latest"}, comes: {/spec/containers/0/imagePullPolicy: Always}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: "nginx:latest", /spec/containers/0/imagePullPolicy: Never}, comes: {/spec/containers/0/imagePullPolicy: Never}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: "a.b:5000/c/d"}, comes: {/spec/containers/0/imagePullPolicy: Always}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: "a.b:5000/c/d:v1"}, comes: {/spec/containers/0/imagePullPolicy: IfNotPresent}, source: SetDefaults_Container}
- {sent: {/spec/containers/0/image: "nginx@sha256:e4f0474a75c510f40b37b6b7dc2516241ffa8bde5a442bde3d372c9519c84d90"}, comes: {/spec/containers/0/imagePullPolicy: IfNotPresent}, source: pkg/util/parsers ParseImageName}
- {sent: {/spec/containers/0/image: "nginx:latest@sha256:e4f0474a75c510f40b37b6b7dc2516241ffa8bde5a442bde3d372c9519c84d90"}, comes: {/spec/containers/0/imagePullPolicy: Always}, source: pkg/util/parsers ParseImageName}
- {sent: {/spec/containers/0/image: "[fe80::1]:5000/a"}, comes: {/spec/containers/0/imagePullPolicy: Always}, source: pkg/util/parsers ParseImageName}
- {sent: {/spec/containers/0/image: null}, comes: {/spec/containers/0/imagePullPolicy: IfNotPresent}, source: SetDefaults_Container}
- {sent: {/spec/initContainers: [{name: i, image: nginx}]}, comes: {/spec/initContainers/0/imagePullPolicy: Always, /spec/initContainers/0/terminationMessagePath: /dev/termination-log, /spec/initContainers/0/terminationMessagePolicy: File}, source: SetDefaults_Container}
- {sent: {/spec/ephemeralContainers: [{name: e, image: nginx}]}, comes: {/spec/ephemeralContainers/0/imagePullPolicy: Always, /spec/ephemeralContainers/0/terminationMessagePath: /dev/termination-log, /spec/ephemeralContainers/0/terminationMessagePolicy: File}, source: SetDefaults_EphemeralContainer}
- {sent: {/spec/containers/0/ports: [{containerPort: 80}]}, comes: {/spec/containers/0/ports/0: {containerPort: 80, protocol: TCP}}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/ports: [{containerPort: 80, protocol: UDP}]}, comes: {/spec/containers/0/ports/0/protocol: UDP}, source: zz_generated.defaults.go}
- {sent: {/spec/initContainers: [{name: i, ports: [{containerPort: 80}]}]}, comes: {/spec/initContainers/0/ports/0/protocol: TCP}, source: zz_generated.defaults.go}
- {sent: {/spec/ephemeralContainers: [{name: e, ports: [{containerPort: 80}]}]}, comes: {/spec/ephemeralContainers/0/ports/0/protocol: TCP}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}, comes: {/spec/containers/0/env/0/valueFrom/fieldRef/apiVersion: v1}, source: SetDefaults_ObjectFieldSelector}
- {sent: {/spec/containers/0/env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name, apiVersion: v2}}}]}, comes: {/spec/containers/0/env/0/valueFrom/fieldRef/apiVersion: v2}, source: SetDefaults_ObjectFieldSelector}
- {sent: {/spec/containers/0/env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: p, key: k}}}]}, comes: {/spec/containers/0/env/0/valueFrom/fileKeyRef/optional: false}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]}, comes: {/spec/containers/0/env/0/valueFrom/resourceFieldRef: {resource: limits.cpu, divisor: "0"}}, source: the Go type}
- {sent: {/spec/containers/0/env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: k}}}]}, comes: {/spec/containers/0/env/0/valueFrom/configMapKeyRef: {name: a, key: k}}, source: the Go type}
- {sent: {/spec/containers/0/env: [{name: A, value: ""}]}, comes: {/spec/containers/0/env/0: {name: A}}, source: the Go type}
# Probes and hooks.
- {sent: {/spec/containers/0/livenessProbe: {exec: {command: [a]}}}, comes: {/spec/containers/0/livenessProbe: {exec: {command: [a]}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}}, source: SetDefaults_Probe}
- {sent: {/spec/containers/0/readinessProbe: {exec: {command: [a]}}}, comes: {/spec/containers/0/readinessProbe: {exec: {command: [a]}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}}, source: SetDefaults_Probe}
- {sent: {/spec/containers/0/startupProbe: {exec: {command: [a]}}}, comes: {/spec/containers/0/startupProbe: {exec: {command: [a]}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}}, source: SetDefaults_Probe}
- {sent: {/spec/containers/0/livenessProbe: {tcpSocket: {port: 1}, timeoutSeconds: 2, periodSeconds: 3, successThreshold: 1, failureThreshold: 4}}, comes: {/spec/containers/0/livenessProbe: {tcpSocket: {port: 1}, timeoutSeconds: 2, periodSeconds: 3, successThreshold: 1, failureThreshold: 4}}, source: SetDefaults_Probe}
- {sent: {/spec/containers/0/livenessProbe: {tcpSocket: {port: 1}, periodSeconds: 0}}, comes: {/spec/containers/0/livenessProbe/periodSeconds: 10, /spec/containers/0/livenessProbe/initialDelaySeconds: null, /spec/containers/0/livenessProbe/terminationGracePeriodSeconds: null}, source: SetDefaults_Probe}
- {sent: {/spec/containers/0/livenessProbe: {httpGet: {port: 1}}}, comes: {/spec/containers/0/livenessProbe/httpGet: {path: /, port: 1, scheme: HTTP}}, source: SetDefaults_HTTPGetAction}
- {sent: {/spec/containers/0/readinessProbe: {httpGet: {port: http, path: /x, scheme: HTTPS}}}, comes: {/spec/containers/0/readinessProbe/httpGet: {path: /x, port: http, scheme: HTTPS}}, source: SetDefaults_HTTPGetAction}
- {sent: {/spec/containers/0/livenessProbe: {grpc: {port: 1}}}, comes: {/spec/containers/0/livenessProbe/grpc: {port: 1, service: ""}}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/readinessProbe: {grpc: {port: 1}}}, comes: {/spec/containers/0/readinessProbe/grpc/service: ""}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/startupProbe: {grpc: {port: 1, service: s}}}, comes: {/spec/containers/0/startupProbe/grpc/service: s}, source: zz_generated.defaults.go}
- {sent: {/spec/initContainers: [{name: i, restartPolicy: Always, startupProbe: {grpc: {port: 1}}}]}, comes: {/spec/initContainers/0/startupProbe: {grpc: {port: 1, service: ""}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}}, source: zz_generated.defaults.go}
- {sent: {/spec/containers/0/lifecycle: {postStart: {httpGet: {port: 1}}}}, comes: {/spec/containers/0/lifecycle: {postStart: {httpGet: {path: /, port: 1, scheme: HTTP}}}}, source: SetDefaults_HTTPGetAction}
- {sent: {/spec/containers/0/lifecycle: {preStop: {httpGet: {port: 1, path: a}}}}, comes: {/spec/containers/0/lifecycle: {preStop: {httpGet: {path: a, port: 1, scheme: HTTP}}}}, source: SetDefaults_HTTPGetAction}
- {sent: {/spec/containers/0/lifecycle: {preStop: {sleep: {seconds: 0}}}}, comes: {/spec/containers/0/lifecycle: {preStop: {sleep: {seconds: 0}}}}, source: the Go type}
- {sent: {/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}, comes: {/spec/containers/0/lifecycle: null}, source: pkg/api/pod dropContainerStopSignals}
- {sent: {/spec/containers/0/lifecycle: {stopSignal: SIGTERM, preStop: {sleep: {seconds: 1}}}}, comes: {/spec/containers/0/lifecycle: {preStop: {sleep: {seconds: 1}}}}, source: pkg/api/pod dropContainerStopSignals}
- {sent: {/spec/initContainers: [{name: i, lifecycle: {stopSignal: SIGTERM}}]}, comes: {/spec/initContainers/0/lifecycle: null}, source: pkg/api/pod dropContainerStopSignals}
- {sent: {/spec/schedulingGroup: {podGroupName: g}}, comes: {/spec/schedulingGroup: null}, source: pkg/api/pod dropDisabledSchedulingGroup}
# What the server alone says.
- {sent: {/status: {phase: Running, message: m}}, comes: {/status: {phase: Pending, qosClass: BestEffort}}, source: pkg/registry/core/pod PrepareForCreate}
- {sent: {/status: {qosClass: Guaranteed}}, comes: {/status/qosClass: Guaranteed}, source: pkg/apis/core/helper/qos GetPodQOS}
- {sent: {/metadata/generation: 7}, comes: {/metadata/generation: 1}, source: pkg/registry/core/pod PrepareForCreate}
- sent: {/spec/schedulingGates: [{name: a/b}]}
  comes:
    /status/conditions/0: {type: PodScheduled, status: "False", reason: SchedulingGated, message: Scheduling is blocked due to non-empty scheduling gates, lastProbeTime: null, lastTransitionTime: "2026-01-02T03:04:05Z"}
  source: pkg/registry/core/pod applySchedulingGatedCondition
# Label keys of spreading and affinity.
- {sent: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [app]}]}, comes: {/spec/topologySpreadConstraints/0/labelSelector: {matchExpressions: [{key: app, operator: In, values: [a]}]}}, source: pkg/registry/core/pod mutateTopologySpreadConstraints}
- {sent: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [app]}]}, comes: {/spec/topologySpreadConstraints/0/labelSelector: null}, source: pkg/registry/core/pod applyMatchLabelKeys}
- {sent: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [other]}]}, comes: {/spec/topologySpreadConstraints/0/labelSelector: {}}, source: pkg/registry/core/pod applyLabelKeysToLabelSelector}
- {sent: {/spec/affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {}, matchLabelKeys: [app], mismatchLabelKeys: [tier]}]}}}, comes: {/spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/labelSelector/matchExpressions: [{key: app, operator: In, values: [a]}, {key: tier, operator: NotIn, values: [b]}]}, source: pkg/registry/core/pod mutatePodAffinity}
- {sent: {/spec/affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: z, labelSelector: {matchLabels: {l: v}}, matchLabelKeys: [app]}}]}}}, comes: {/spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm/labelSelector: {matchLabels: {l: v}, matchExpressions: [{key: app, operator: In, values: [a]}]}}, source: pkg/registry/core/pod mutatePodAffinity}
# AppArmor.
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: runtime/default}}, comes: {/spec/containers/0/securityContext: {appArmorProfile: {type: RuntimeDefault}}}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}, comes: {/spec/containers/0/securityContext/appArmorProfile: {type: Unconfined}}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: localhost/p}}, comes: {/spec/containers/0/securityContext/appArmorProfile: {type: Localhost, localhostProfile: p}}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}, /spec/containers/0/securityContext: {appArmorProfile: {type: RuntimeDefault}}}, comes: {/spec/containers/0/securityContext/appArmorProfile: {type: RuntimeDefault}}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}, /spec/securityContext: {appArmorProfile: {type: Unconfined}}}, comes: {/spec/containers/0/securityContext: null}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}, /spec/os: {name: windows}}, comes: {/spec/containers/0/securityContext: null}, source: pkg/registry/core/pod applyAppArmorVersionSkew}
- {sent: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: localhost/}}, comes: {/spec/containers/0/securityContext: null}, source: pkg/api/pod ApparmorFieldForAnnotation}
# Addresses.
- {sent: {/spec/hostAliases: [{ip: 1.2.3.4}]}, comes: {/spec/hostAliases/0: {ip: 1.2.3.4}}, source: the Go type}
- kubernetes: "1.37"
  sent:
    /spec/evictionResponders: [{name: example.com/a, priority: 1000}]
    /spec/volumes:
    - {name: e, emptyDir: {mode: 448}}
    - {name: s, secret: {secretName: s, defaultUser: 1, items: [{key: k, path: p, user: 1}]}}
    - {name: p, projected: {defaultUser: 1, sources: [{serviceAccountToken: {path: t, user: 1}}, {configMap: {items: [{key: k, path: p, user: 1}]}}]}}
    /spec/initContainers:
    - name: i
      volumeMounts: [{name: e, mountPath: /e, bindMountOptions: [noexec]}]
      startupProbe: {grpc: {port: 1, mode: TLS}}
      lifecycle: {preStop: {httpGet: {port: 1, protocol: HTTP2}}}
  comes:
    /spec/evictionResponders: null
    /spec/volumes:
    - {name: e, emptyDir: {}}
    - {name: s, secret: {secretName: s, defaultMode: 420, items: [{key: k, path: p}]}}
    - {name: p, projected: {defaultMode: 420, sources: [{serviceAccountToken: {path: t, expirationSeconds: 3600}}, {configMap: {items: [{key: k, path: p}]}}]}}
    /spec/initContainers/0/volumeMounts/0/bindMountOptions: null
    /spec/initContainers/0/startupProbe/grpc/mode: null
    /spec/initContainers/0/lifecycle/preStop/httpGet/protocol: null
  source: pkg/api/pod dropDisabledFields of Kubernetes 1.37
updated:
- {from: {}, sent: {/status: {phase: Failed}}, comes: {/status/phase: Pending}, source: pkg/registry/core/pod PrepareForUpdate}
- {from: {}, sent: {/metadata/labels/new: l}, comes: {/metadata/generation: 1}, source: pkg/registry/core/pod updatePodGeneration}
- {from: {}, sent: {/spec/activeDeadlineSeconds: 9}, comes: {/metadata/generation: 2}, source: pkg/registry/core/pod updatePodGeneration}
- {from: {}, sent: {/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}, comes: {/spec/containers/0/lifecycle: null, /metadata/generation: 1}, source: pkg/api/pod dropContainerStopSignals}
- {from: {}, sent: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [app]}]}, comes: {/spec/topologySpreadConstraints/0/labelSelector: {}}, source: pkg/registry/core/pod PrepareForUpdate}
