# Writes whose outcome differs among Kubernetes 1.34, 1.35 and 1.36, as kube-apiserver of each version responds.
# A row creates an object, and then patches it or its subresources, or posts a Binding. An outcome describes the last
# response: its code, the type and field of each cause, the number of warnings, and those of `fields` that it has.
rows:
- name: restart rules
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}], initContainers: [{name: i, image: i, restartPolicy: Never}, {name: s, image: i, restartPolicy: Always}]}}
  fields: [spec.containers.0.restartPolicy, spec.containers.0.restartPolicyRules, spec.initContainers.0.restartPolicy, spec.initContainers.1.restartPolicy]
  outcomes:
    "1.34": "201 spec.initContainers.1.restartPolicy"
    "1.35": "201 spec.containers.0.restartPolicy spec.containers.0.restartPolicyRules spec.initContainers.0.restartPolicy spec.initContainers.1.restartPolicy"
    "1.36": "201 spec.containers.0.restartPolicy spec.containers.0.restartPolicyRules spec.initContainers.0.restartPolicy spec.initContainers.1.restartPolicy"
- name: a rule that restarts all containers
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [1]}}]}]}}
  outcomes:
    "1.34": "201"
    "1.35": "422 NotSupported:spec.containers[0].restartPolicyRules[0].action"
    "1.36": "201"
- name: a sidecar with rules
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], initContainers: [{name: s, image: i, restartPolicy: Always, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}]}}
  outcomes:
    "1.34": "201"
    "1.35": "422 Forbidden:spec.initContainers[0].restartPolicyRules"
    "1.36": "201"
- name: too many exit codes
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1]}}]}]}}
  outcomes:
    "1.34": "201"
    "1.35": "422 TooLong:spec.containers[0].restartPolicyRules[0].exitCodes.values"
    "1.36": "422 TooMany:spec.containers[0].restartPolicyRules[0].exitCodes.values"
- name: a variable from a file
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: p, key: k}}}]}], volumes: [{name: v}]}}
  outcomes:
    "1.34": "422 Invalid:spec.containers[0].env[0].valueFrom"
    "1.35": "201"
    "1.36": "201"
- name: hostnameOverride
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], hostnameOverride: h}}
  fields: [spec.hostnameOverride]
  outcomes:
    "1.34": "201"
    "1.35": "201 spec.hostnameOverride"
    "1.36": "201 spec.hostnameOverride"
- name: workloadRef
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], workloadRef: {name: w, podGroup: g}}}
  fields: [spec.workloadRef]
  outcomes:
    "1.34": "201 warnings:1"
    "1.35": "201"
    "1.36": "201 warnings:1"
- name: an image volume in a template
  path: /api/v1/namespaces/default/podtemplates
  create: {template: {spec: {containers: [{name: c, image: i, volumeMounts: [{name: i, mountPath: /i}]}], volumes: [{name: i, image: {reference: r}}, {name: e}]}}}
  fields: [template.spec.volumes.0.image.pullPolicy, template.spec.volumes.1, template.spec.containers.0.volumeMounts]
  outcomes:
    "1.34": "201"
    "1.35": "201 template.spec.volumes.0.image.pullPolicy template.spec.volumes.1 template.spec.containers.0.volumeMounts"
    "1.36": "201 template.spec.volumes.0.image.pullPolicy template.spec.volumes.1 template.spec.containers.0.volumeMounts"
- name: an init container that restarts on resize
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: i, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}}
  outcomes:
    "1.34": "201"
    "1.35": "201"
    "1.36": "422 Invalid:spec.initContainers[0].resizePolicy[0].restartPolicy"
- name: an inline CSI volume without a driver
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], volumes: [{name: v, csi: {}}]}}
  outcomes:
    "1.34": "422 Required:spec.volumes[0].csi.driver Invalid:spec.volumes[0].csi.driver"
    "1.35": "422 Required:spec.volumes[0].csi.driver"
    "1.36": "422 Required:spec.volumes[0].csi.driver"
- name: the digest of an image volume is alpha
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}]}}
  then:
  - {subresource: status, body: {status: {containerStatuses: [{name: c, volumeMounts: [{name: v, mountPath: /v, volumeStatus: {image: {imageRef: r}}}]}]}}}
  fields: [status.containerStatuses.0.volumeMounts.0.name, status.containerStatuses.0.volumeMounts.0.volumeStatus]
  outcomes:
    "1.36": "200 status.containerStatuses.0.volumeMounts.0.name"
- name: a CSI volume without a driver
  path: /api/v1/persistentvolumes
  create: {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {volumeHandle: h}}}
  outcomes:
    "1.34": "422 Required:spec.csi.driver Invalid:spec.csi.driver"
    "1.35": "422 Required:spec.csi.driver"
    "1.36": "422 Required:spec.csi.driver"
- name: ambiguous addresses in a pod
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], hostAliases: [{ip: 010.1.1.1}], dnsConfig: {nameservers: ["::ffff:1.2.3.4"]}}}
  outcomes:
    "1.34": "201 warnings:2"
    "1.35": "201 warnings:2"
    "1.36": "422 Invalid:spec.dnsConfig.nameservers[0] Invalid:spec.hostAliases[0].ip"
- name: a mapped pod IP is IPv4
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}]}}
  then:
  - {subresource: status, body: {status: {podIPs: [{ip: "::ffff:1.2.3.4"}, {ip: "fd00::1"}]}}}
  outcomes:
    "1.34": "200 warnings:1"
    "1.35": "200 warnings:1"
    "1.36": "422 Invalid:status.podIPs[0]"
- name: resizing an init container
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: i, resources: {requests: {cpu: "1"}}}]}}
  then:
  - {subresource: resize, body: {spec: {initContainers: [{name: i, image: i, resources: {requests: {cpu: "2"}}}]}}}
  outcomes:
    "1.34": "422 Forbidden:spec"
    "1.35": "422 Forbidden:spec"
    "1.36": "200"
- name: removing a request of an init container
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: i, resources: {requests: {cpu: "1", memory: 1Gi}}}]}}
  then:
  - {subresource: resize, body: {spec: {initContainers: [{name: i, image: i, resources: {requests: {cpu: "1"}}}]}}}
  outcomes:
    "1.34": "422 Forbidden:spec"
    "1.35": "422 Forbidden:spec"
    "1.36": "422 Forbidden:spec.initContainers[0].resources.requests"
- name: resizing the storage of a sidecar
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: i, restartPolicy: Always, resources: {requests: {cpu: "1"}}}]}}
  then:
  - {subresource: resize, body: {spec: {initContainers: [{name: i, image: i, restartPolicy: Always, resources: {requests: {cpu: "1", ephemeral-storage: 1Gi}}}]}}}
  outcomes:
    "1.34": "422 Forbidden:spec"
    "1.35": "422 Forbidden:spec"
    "1.36": "422 Forbidden:spec.initContainers[0]"
- name: resizing pod-level resources
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], resources: {requests: {cpu: "1"}}}}
  then:
  - {subresource: resize, body: {spec: {resources: {requests: {cpu: "2"}}}}}
  outcomes:
    "1.34": "422 Forbidden:[]"
    "1.35": "422 Forbidden:[]"
    "1.36": "200"
- name: adding pod-level resources
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, resources: {requests: {cpu: "1"}}}]}}
  then:
  - {subresource: resize, body: {spec: {resources: {requests: {cpu: "2"}}}}}
  fields: [spec.resources]
  outcomes:
    "1.34": "200"
    "1.35": "200"
    "1.36": "200 spec.resources"
- name: the resources in a status
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i, resources: {limits: {a.b/c: "1"}}}]}}
  then:
  - {subresource: status, body: {status: {allocatedResources: {cpu: "1"}, resources: {requests: {cpu: "1"}}, extendedResourceClaimStatus: {resourceClaimName: claim, requestMappings: [{containerName: c, resourceName: a.b/c, requestName: r}]}, containerStatuses: [{name: c, allocatedResourcesStatus: [{name: a.b/c, resources: [{resourceID: d, health: Healthy, message: m}]}]}]}}}
  fields: [status.allocatedResources, status.resources, status.extendedResourceClaimStatus, status.containerStatuses.0.allocatedResourcesStatus, status.containerStatuses.0.allocatedResourcesStatus.0.resources.0.message]
  outcomes:
    "1.34": "200 warnings:3"
    "1.35": "200 warnings:1"
    "1.36": "200 status.allocatedResources status.resources status.extendedResourceClaimStatus status.containerStatuses.0.allocatedResourcesStatus status.containerStatuses.0.allocatedResourcesStatus.0.resources.0.message"
- name: an invalid claim name in a status
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], resourceClaims: [{name: c, resourceClaimTemplateName: t}]}}
  then:
  - {subresource: status, body: {status: {resourceClaimStatuses: [{name: c, resourceClaimName: A}]}}}
  outcomes:
    "1.34": "422 Invalid:status.resourceClaimStatuses[0].name"
    "1.35": "422 Invalid:status.resourceClaimStatuses[0].name"
    "1.36": "422 Invalid:status.resourceClaimStatuses[0].resourceClaimName"
- name: an unknown container runs again
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}]}}
  then:
  - {subresource: status, body: {status: {containerStatuses: [{name: u, state: {terminated: {exitCode: 1}}}]}}}
  - {subresource: status, body: {status: {containerStatuses: [{name: u, state: {running: {}}}]}}}
  outcomes:
    "1.34": "200"
    "1.35": "422 Forbidden:status.containerStatuses[0].state"
    "1.36": "422 Forbidden:status.containerStatuses[0].state"
- name: nominating a node for a bound pod
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}], nodeName: a}}
  then:
  - {subresource: status, body: {status: {nominatedNodeName: b}}}
  outcomes:
    "1.34": "200"
    "1.35": "422 Forbidden:status.nominatedNodeName"
    "1.36": "422 Forbidden:status.nominatedNodeName"
- name: binding a nominated pod
  path: /api/v1/namespaces/default/pods
  create: {spec: {containers: [{name: c, image: i}]}}
  then:
  - {subresource: status, body: {status: {nominatedNodeName: b}}}
  - {subresource: binding, body: {metadata: {labels: {a: b}}, target: {name: a}}}
  - {body: {}}
  fields: [status.nominatedNodeName, metadata.labels]
  outcomes:
    "1.34": "200 status.nominatedNodeName"
    "1.35": "200 metadata.labels"
    "1.36": "200 metadata.labels"
- name: declared features
  path: /api/v1/nodes
  create: {status: {declaredFeatures: [A]}}
  fields: [status.declaredFeatures]
  outcomes:
    "1.34": "201 warnings:1"
    "1.35": "201"
    "1.36": "201 status.declaredFeatures"
- name: a pod range with host bits
  path: /api/v1/nodes
  create: {spec: {podCIDRs: [10.0.0.1/24, "fd00::/064"]}}
  outcomes:
    "1.34": "201 warnings:2"
    "1.35": "201 warnings:2"
    "1.36": "422 Invalid:spec.podCIDRs[0] Invalid:spec.podCIDRs[1]"
- name: a Service name that starts with a digit
  path: /api/v1/namespaces/default/services
  create: {metadata: {name: 1a}, spec: {ports: [{port: 80}], clusterIP: None}}
  outcomes:
    "1.34": "422 Invalid:metadata.name"
    "1.35": "422 Invalid:metadata.name"
    "1.36": "201"
- name: PreferClose
  path: /api/v1/namespaces/default/services
  create: {spec: {ports: [{port: 80}], clusterIP: None, trafficDistribution: PreferClose}}
  outcomes:
    "1.34": "201"
    "1.35": "201 warnings:1"
    "1.36": "201 warnings:1"
- name: external IPs
  path: /api/v1/namespaces/default/services
  create: {spec: {ports: [{port: 80}], externalIPs: [1.2.3.4]}}
  outcomes:
    "1.34": "201"
    "1.35": "201"
    "1.36": "201 warnings:1"
- name: ambiguous addresses in a Service
  path: /api/v1/namespaces/default/services
  create: {spec: {ports: [{port: 80}], type: LoadBalancer, externalIPs: [01.2.3.4], loadBalancerSourceRanges: [1.2.3.4/8]}}
  outcomes:
    "1.34": "201 warnings:2"
    "1.35": "201 warnings:2"
    "1.36": "422 Invalid:spec.externalIPs[0] Invalid:spec.LoadBalancerSourceRanges[0]"
- name: a mapped cluster IP outside the range
  path: /api/v1/namespaces/default/services
  create: {spec: {ports: [{port: 80}], clusterIP: "::ffff:1.2.3.4"}}
  outcomes:
    "1.34": "422 Invalid:spec.clusterIPs"
    "1.35": "422 Invalid:spec.clusterIPs"
    "1.36": "422 Invalid:spec.clusterIPs[0]"
- name: ambiguous addresses in Endpoints
  path: /api/v1/namespaces/default/endpoints
  create: {subsets: [{addresses: [{ip: 01.2.3.4}]}]}
  outcomes:
    "1.34": "201 warnings:2"
    "1.35": "201 warnings:2"
    "1.36": "422 Invalid:subsets[0].addresses[0].ip warnings:1"
- name: ambiguous addresses in an EndpointSlice
  path: /apis/discovery.k8s.io/v1/namespaces/default/endpointslices
  create: {addressType: IPv4, endpoints: [{addresses: [01.2.3.4]}]}
  outcomes:
    "1.34": "201 warnings:1"
    "1.35": "201 warnings:1"
    "1.36": "422 Invalid:endpoints[0].addresses[0]"
- name: ambiguous ranges in a NetworkPolicy
  path: /apis/networking.k8s.io/v1/namespaces/default/networkpolicies
  create: {spec: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.1/8, except: [010.1.0.0/16]}}]}]}}
  outcomes:
    "1.34": "201 warnings:2"
    "1.35": "201 warnings:2"
    "1.36": "422 Invalid:spec.ingress[0].from[0].ipBlock.cidr Invalid:spec.ingress[0].from[0].ipBlock.except[0]"
- name: a backend whose name starts with a digit
  path: /apis/networking.k8s.io/v1/namespaces/default/ingresses
  create: {spec: {defaultBackend: {service: {name: 1a, port: {number: 80}}}}}
  outcomes:
    "1.34": "422 Invalid:spec.defaultBackend.service.name"
    "1.35": "422 Invalid:spec.defaultBackend.service.name"
    "1.36": "201"
- name: a quota with requests above limits
  path: /api/v1/namespaces/default/resourcequotas
  create: {spec: {hard: {requests.cpu: "2", limits.cpu: "1"}}}
  outcomes:
    "1.34": "201"
    "1.35": "201 warnings:1"
    "1.36": "201 warnings:1"
- name: an invalid generateName of a ReplicationController
  path: /api/v1/namespaces/default/replicationcontrollers
  create: {metadata: {generateName: A}, spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
  outcomes:
    "1.34": "422 Invalid:metadata.generateName"
    "1.35": "201"
    "1.36": "201"
- name: an invalid update of a ReplicationController
  path: /api/v1/namespaces/default/replicationcontrollers
  create: {spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
  then:
  - {body: {spec: {minReadySeconds: -1}}}
  outcomes:
    "1.34": "422 Invalid:spec.minReadySeconds Invalid:spec.minReadySeconds"
    "1.35": "422 Invalid:spec.minReadySeconds"
    "1.36": "422 Invalid:spec.minReadySeconds"
- name: an invalid update of a claim
  path: /api/v1/namespaces/default/persistentvolumeclaims
  create: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  then:
  - {body: {spec: {accessModes: [X]}}}
  outcomes:
    "1.34": "422 NotSupported:spec.accessModes NotSupported:spec.accessModes Forbidden:spec"
    "1.35": "422 NotSupported:spec.accessModes Forbidden:spec"
    "1.36": "422 NotSupported:spec.accessModes Forbidden:spec"
- name: an object metric with only an average in autoscaling/v1
  path: /apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers
  create: {metadata: {annotations: {autoscaling.alpha.kubernetes.io/metrics: '[{"type":"Object","object":{"target":{"kind":"Service","name":"s"},"metricName":"m","averageValue":"1"}}]'}}, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}}}
  outcomes:
    "1.34": "422 Invalid:spec.metrics[0].object.target.value"
    "1.36": "201"
