# Valid values where the schema's simplest value is invalid. Warnings and controllers see only valid objects.
# A key is TYPE.FIELD, FIELD or TYPE, in this order of precedence. A type's members are added to its required fields.
ip: 10.1.2.3
hostIP: 10.1.2.3
podIP: 10.1.2.3
cidr: 10.1.0.0/16
except: [10.1.2.3/32]
externalIPs: [10.1.2.3]
nameservers: [10.1.2.3]
loadBalancerSourceRanges: [10.1.2.3/32]
finalizers: [example.com/a]
signerName: example.com/a
expression: "true"
messageExpression: "'a'"
valueExpression: "'a'"
mountPath: /mount
devicePath: /device
fieldPath: metadata.name
topologyKey: kubernetes.io/hostname
matchLabelKeys: [b]
mismatchLabelKeys: [c]
matchFields: [{key: metadata.name, operator: NotIn, values: [a]}]
nonResourceURLs: [/a]
iqn: iqn.2001-04.com.example:a
url: https://127.0.0.1:1/a
PodSpec.initContainers: [{name: init, image: a}]
Container: {image: a}
EphemeralContainer: {name: debug, image: a}
OwnerReference: {apiVersion: v1, kind: ConfigMap}
ManagedFieldsEntry: {manager: a, operation: Update, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:kind": {}}}
Condition: {status: "True"}
LocalObjectReference: {name: a}
ObjectReference: {name: a}
SecretReference: {name: a, namespace: a}
LabelSelectorRequirement: {operator: NotIn, values: [b]}
NodeSelectorRequirement: {operator: NotIn, values: [b]}
NodeSelectorTerm: {matchExpressions: [{key: a, operator: NotIn, values: [b]}]}
PodAffinityTerm: {labelSelector: {matchLabels: {a: a}}}
TopologySpreadConstraint: {labelSelector: {matchLabels: {a: a}}}
Toleration: {key: a}
ConfigMapVolumeSource: {name: a}
SecretVolumeSource: {secretName: a}
ConfigMapProjection: {name: a}
SecretProjection: {name: a}
ConfigMapKeySelector: {name: a}
SecretKeySelector: {name: a}
ConfigMapEnvSource: {name: a}
SecretEnvSource: {name: a}
EnvFromSource: {configMapRef: {name: a}}
DownwardAPIVolumeFile: {fieldRef: {fieldPath: metadata.name}}
ResourceFieldSelector: {resource: limits.cpu, containerName: app}
PodResourceClaim: {resourceClaimName: a}
PodDNSConfigOption: {name: a}
PersistentVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
VolumeDevice: {name: block}
ContainerResizePolicy: {resourceName: cpu, restartPolicy: NotRequired}
ContainerRestartRule: {action: Restart, exitCodes: {operator: In, values: [1]}}
FCVolumeSource: {lun: 1}
ClusterTrustBundleProjection: {signerName: example.com/a}
PodCertificateProjection: {keyType: ED25519, keyPath: a, userAnnotations: {example.com/a: a}}
ResourceHealth: {health: Healthy}
ContainerExtendedResourceRequest: {containerName: app}
ContainerStatus: {name: app}
NodeStatus.declaredFeatures: [A]
ServiceSpec.ipFamilies: [IPv4]
ResourceQuotaSpec.scopes: [NotTerminating]
ScopedResourceSelectorRequirement: {scopeName: PriorityClass, operator: NotIn, values: [a]}
DeleteOptions.dryRun: [All]
APIServiceCondition: {status: "True"}
CertificateSigningRequestCondition: {status: "True"}
HPAScalingPolicy: {type: Pods}
PodFailurePolicyRule: {action: Ignore}
PodFailurePolicyOnExitCodesRequirement: {values: [1]}
SuccessPolicyRule: {succeededIndexes: "0"}
NetworkPolicyPeer: {podSelector: {}}
TopologySelectorTerm: {matchLabelExpressions: [{key: a, values: [a]}]}
NamedRuleWithOperations: {operations: [CREATE], apiGroups: [a], apiVersions: [a], resources: [a]}
ParamRef: {parameterNotFoundAction: Deny}
ResourcePolicyRule: {verbs: [get], namespaces: [a]}
CustomResourceColumnDefinition: {type: string, jsonPath: .a}
SelectableField: {jsonPath: .a}
ValidationRule: {rule: "true"}
JSONSchemaProps: {type: string}
DeviceSelector: {cel: {expression: "true"}}
DeviceConstraint: {matchAttribute: example.com/a}
DeviceAttribute: {string: a}
DeviceClassConfiguration: &configuration {opaque: {driver: example.com, parameters: {a: a}}}
DeviceClaimConfiguration: *configuration
DeviceAllocationConfiguration: *configuration
ResourceClaimStatus: {allocation: {devices: {results: [{request: a, driver: a, pool: a, device: a}]}}}
