source: pkg/apis/apps/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: x, namespace: default}
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "nginx:1"}]}}}
created:
- {sent: {}, comes: {/spec/replicas: 1, /spec/revisionHistoryLimit: 10, /spec/progressDeadlineSeconds: 600}, source: SetDefaults_Deployment}
- {sent: {/spec/replicas: 0}, comes: {/spec/replicas: 0}, source: SetDefaults_Deployment}
- {sent: {/spec/revisionHistoryLimit: 0}, comes: {/spec/revisionHistoryLimit: 0}, source: SetDefaults_Deployment}
- {sent: {/spec/progressDeadlineSeconds: 5}, comes: {/spec/progressDeadlineSeconds: 5}, source: SetDefaults_Deployment}
- {sent: {}, comes: {/spec/strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}}, source: SetDefaults_Deployment}
- {sent: {/spec/strategy: {rollingUpdate: {maxSurge: 2}}}, comes: {/spec/strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 25%, maxSurge: 2}}}, source: SetDefaults_Deployment}
- {sent: {/spec/strategy: {rollingUpdate: {maxUnavailable: 0}}}, comes: {/spec/strategy/rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}}, source: SetDefaults_Deployment}
- {sent: {/spec/strategy: {type: Recreate}}, comes: {/spec/strategy: {type: Recreate}}, source: SetDefaults_Deployment}
- {sent: {/spec/strategy: {type: Recreate, rollingUpdate: {}}}, comes: {/spec/strategy: {type: Recreate, rollingUpdate: {maxUnavailable: 0, maxSurge: 0}}}, source: zz_generated.conversion.go}
- {sent: {}, comes: {/spec/paused: null, /spec/minReadySeconds: null}, source: the Go type}
- {sent: {}, comes: {/spec/template/spec/dnsPolicy: ClusterFirst, /spec/template/spec/restartPolicy: Always, /spec/template/spec/schedulerName: default-scheduler, /spec/template/spec/securityContext: {}, /spec/template/spec/terminationGracePeriodSeconds: 30}, source: pkg/apis/core/v1 SetDefaults_PodSpec}
- {sent: {}, comes: {/spec/template/spec/enableServiceLinks: null}, source: pkg/apis/core/v1 SetDefaults_Pod}
- {sent: {/spec/template/spec/containers/0/resources: {limits: {cpu: "1"}}}, comes: {/spec/template/spec/containers/0/resources: {limits: {cpu: "1"}}}, source: pkg/apis/core/v1 SetDefaults_Pod}
- {sent: {/spec/template/spec/resources: {limits: {cpu: "1"}}}, comes: {/spec/template/spec/resources: {limits: {cpu: "1"}}}, source: pkg/apis/core/v1 SetDefaults_Pod}
- {sent: {/spec/template/spec/containers/0/resources: {limits: {cpu: 1u}}}, comes: {/spec/template/spec/containers/0/resources: {limits: {cpu: 1m}}}, source: pkg/apis/core/v1 SetDefaults_ResourceList}
- {sent: {/spec/template/spec/hostNetwork: true, /spec/template/spec/containers/0/ports: [{containerPort: 80}]}, comes: {/spec/template/spec/containers/0/ports: [{containerPort: 80, protocol: TCP}]}, source: pkg/apis/core/v1 SetDefaults_Pod}
- {sent: {/spec/template/spec/terminationGracePeriodSeconds: -1}, comes: {/spec/template/spec/terminationGracePeriodSeconds: -1}, source: pkg/apis/core/v1/conversion.go Convert_v1_Pod_To_core_Pod}
- {sent: {/spec/template/spec/serviceAccount: s}, comes: {/spec/template/spec/serviceAccountName: s, /spec/template/spec/serviceAccount: s}, source: pkg/apis/core/v1/conversion.go Convert_v1_PodSpec_To_core_PodSpec}
- {sent: {/spec/template/metadata/annotations: {pod.beta.kubernetes.io/init-containers: "[]", a: b}}, comes: {/spec/template/metadata/annotations: {a: b}}, source: pkg/apis/core/v1/conversion.go Convert_v1_PodTemplateSpec_To_core_PodTemplateSpec}
- {sent: {/spec/template/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}, comes: {/spec/template/spec/containers/0/lifecycle: null}, source: pkg/api/pod DropDisabledTemplateFields}
- {sent: {/spec/template/spec/schedulingGroup: {podGroupName: g}}, comes: {/spec/template/spec/schedulingGroup: null}, source: pkg/api/pod DropDisabledTemplateFields}
- {sent: {/spec/template/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [a]}]}, comes: {/spec/template/spec/topologySpreadConstraints/0/labelSelector: {}}, source: pkg/registry/core/pod PrepareForCreate}
- {sent: {/spec/template/spec/volumes: [{name: v}, {name: w, secret: {}}]}, comes: {/spec/template/spec/volumes: [{name: v, emptyDir: {}}, {name: w, secret: {defaultMode: 420}}]}, source: pkg/apis/core/v1 SetDefaults_Volume}
- {sent: {/status: {replicas: 3}, /metadata/generation: 4}, comes: {/status: {}, /metadata/generation: 1}, source: pkg/registry/apps/deployment PrepareForCreate}
- {sent: {/metadata/labels: {}}, comes: {/metadata/labels: null}, source: the Go type}
updated:
- {from: {}, sent: {/spec/replicas: 2}, comes: {/metadata/generation: 2}, source: pkg/registry/apps/deployment PrepareForUpdate}
- {from: {}, sent: {/metadata/annotations: {a: b}}, comes: {/metadata/generation: 2}, source: pkg/registry/apps/deployment PrepareForUpdate}
- {from: {}, sent: {/metadata/labels: {a: b}}, comes: {/metadata/generation: 1}, source: pkg/registry/apps/deployment PrepareForUpdate}
- {from: {}, sent: {/spec/replicas: null}, comes: {/spec/replicas: 1, /metadata/generation: 1}, source: SetDefaults_Deployment}
- {from: {}, sent: {/status: {replicas: 2}}, comes: {/status: {}}, source: pkg/registry/apps/deployment PrepareForUpdate}
