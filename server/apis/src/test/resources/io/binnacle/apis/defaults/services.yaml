# Addresses, families and node ports are allocated, not defaulted: ServiceStrategyTest.
source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: Service
  metadata: {name: x, namespace: default}
  spec: {ports: [{port: 80}]}
created:
- {sent: {}, comes: {/spec/type: ClusterIP, /spec/sessionAffinity: None, /spec/sessionAffinityConfig: null}, source: SetDefaults_Service}
- {sent: {}, comes: {/spec/ports/0: {port: 80, protocol: TCP, targetPort: 80}}, source: SetDefaults_Service}
- {sent: {/spec/ports/0/protocol: UDP}, comes: {/spec/ports/0/protocol: UDP}, source: SetDefaults_Service}
- {sent: {/spec/ports/0/targetPort: 0}, comes: {/spec/ports/0/targetPort: 80}, source: SetDefaults_Service}
- {sent: {/spec/ports/0/targetPort: ""}, comes: {/spec/ports/0/targetPort: 80}, source: SetDefaults_Service}
- {sent: {/spec/ports/0/targetPort: http}, comes: {/spec/ports/0/targetPort: http}, source: SetDefaults_Service}
- {sent: {/spec/ports/0/targetPort: 81}, comes: {/spec/ports/0/targetPort: 81}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinity: ClientIP}, comes: {/spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 10800}}}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinity: ClientIP, /spec/sessionAffinityConfig: {}}, comes: {/spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 10800}}}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinity: ClientIP, /spec/sessionAffinityConfig: {clientIP: {}}}, comes: {/spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 10800}}}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinity: ClientIP, /spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}, comes: {/spec/sessionAffinityConfig/clientIP/timeoutSeconds: 5}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}, comes: {/spec/sessionAffinity: None, /spec/sessionAffinityConfig: null}, source: SetDefaults_Service}
- {sent: {/spec/sessionAffinity: None, /spec/sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}, comes: {/spec/sessionAffinityConfig: null}, source: SetDefaults_Service}
- {sent: {}, comes: {/spec/internalTrafficPolicy: Cluster, /spec/externalTrafficPolicy: null, /spec/allocateLoadBalancerNodePorts: null}, source: SetDefaults_Service}
- {sent: {/spec/internalTrafficPolicy: Local}, comes: {/spec/internalTrafficPolicy: Local}, source: SetDefaults_Service}
- {sent: {/spec/type: NodePort}, comes: {/spec/internalTrafficPolicy: Cluster, /spec/externalTrafficPolicy: Cluster, /spec/allocateLoadBalancerNodePorts: null}, source: SetDefaults_Service}
- {sent: {/spec/type: NodePort, /spec/externalTrafficPolicy: Local}, comes: {/spec/externalTrafficPolicy: Local}, source: SetDefaults_Service}
- {sent: {/spec/type: LoadBalancer}, comes: {/spec/internalTrafficPolicy: Cluster, /spec/externalTrafficPolicy: Cluster, /spec/allocateLoadBalancerNodePorts: true}, source: SetDefaults_Service}
- {sent: {/spec/type: LoadBalancer, /spec/allocateLoadBalancerNodePorts: false}, comes: {/spec/allocateLoadBalancerNodePorts: false}, source: SetDefaults_Service}
- {sent: {/spec: {type: ExternalName, externalName: a.b}}, comes: {/spec/type: ExternalName, /spec/sessionAffinity: None, /spec/internalTrafficPolicy: null, /spec/externalTrafficPolicy: null}, source: SetDefaults_Service}
- {sent: {/spec/externalIPs: [1.2.3.4]}, comes: {/spec/externalTrafficPolicy: Cluster}, source: pkg/api/v1/service ExternallyAccessible}
- {sent: {/spec/externalIPs: []}, comes: {/spec/externalTrafficPolicy: null}, source: pkg/api/v1/service ExternallyAccessible}
- {sent: {/spec/publishNotReadyAddresses: false}, comes: {/spec/publishNotReadyAddresses: null}, source: the Go type}
- {sent: {/status: {loadBalancer: {ingress: [{ip: 1.2.3.4}]}}}, comes: {/status: {loadBalancer: {}}}, source: pkg/registry/core/service PrepareForCreate}
- {sent: {/metadata/generation: 3}, comes: {/metadata/generation: 3}, source: pkg/registry/core/service PrepareForCreate}
