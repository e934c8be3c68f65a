# Source of the rules: ValidateFlowSchema in pkg/apis/flowcontrol/validation of Kubernetes 1.36.
base:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata: {name: x}
  spec: {priorityLevelConfiguration: {name: a}, matchingPrecedence: 100}
create:
- change: {/spec/matchingPrecedence: 1}
  errors: ["spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have matchingPrecedence 1"]
- change: {/spec/matchingPrecedence: 10001}
  errors: ["spec.matchingPrecedence: Invalid value: 10001: must not be greater than 10000"]
- change: {/spec/distinguisherMethod: {type: X}}
  errors: ["spec.distinguisherMethod.type: Unsupported value: {\"Type\":\"X\"}: supported values: \"ByNamespace\", \"ByUser\""]
- change: {/spec/rules: [{subjects: [{kind: User, user: {name: a}, group: {name: b}}], nonResourceRules: [{verbs: ["*", get], nonResourceURLs: [x]}]}]}
  errors:
  - "spec.rules[0].subjects[0].group: Forbidden: group is forbidden when subject kind is not 'Group'"
  - "spec.rules[0].nonResourceRules[0].verbs: Invalid value: [\"*\",\"get\"]: if '*' is present, must not specify other verbs"
  - "spec.rules[0].nonResourceRules[0].nonResourceURLs[0]: Invalid value: \"x\": must start with slash"
- from: {/metadata/name: exempt, /spec: {priorityLevelConfiguration: {name: exempt}, matchingPrecedence: 1, rules: [{subjects: [{kind: Group, group: {name: 'system:masters'}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*']}], nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]}]}}
  change: {}
- change: {/metadata/name: catch-all}
  errors:
  - "spec: Invalid value: {\"PriorityLevelConfiguration\":{\"Name\":\"a\"},\"MatchingPrecedence\":100,\"DistinguisherMethod\":null,\"Rules\":null}: spec of 'catch-all' must equal the fixed value"
update:
- from: {/metadata/name: exempt, /spec: {priorityLevelConfiguration: {name: exempt}, matchingPrecedence: 1, rules: [{subjects: [{kind: Group, group: {name: 'system:masters'}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*']}], nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]}]}}
  change: {/spec/rules/0/subjects/-: {kind: ServiceAccount, serviceAccount: {name: a, namespace: b}}}
  errors:
  - "spec: Invalid value: {\"PriorityLevelConfiguration\":{\"Name\":\"exempt\"},\"MatchingPrecedence\":1,\"DistinguisherMethod\":null,\"Rules\":[{\"Subjects\":[{\"Kind\":\"Group\",\"User\":null,\"Group\":{\"Name\":\"system:masters\"},\"ServiceAccount\":null},{\"Kind\":\"ServiceAccount\",\"User\":null,\"Group\":null,\"ServiceAccount\":{\"Namespace\":\"b\",\"Name\":\"a\"}}],\"ResourceRules\":[{\"Verbs\":[\"*\"],\"APIGroups\":[\"*\"],\"Resources\":[\"*\"],\"ClusterScope\":true,\"Namespaces\":[\"*\"]}],\"NonResourceRules\":[{\"Verbs\":[\"*\"],\"NonResourceURLs\":[\"*\"]}]}]}: spec of 'exempt' must equal the fixed value"
- from: {/metadata/name: exempt, /spec: {priorityLevelConfiguration: {name: exempt}, matchingPrecedence: 1, rules: [{subjects: [{kind: Group, group: {name: 'system:masters'}}], resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*']}], nonResourceRules: [{verbs: ['*'], nonResourceURLs: ['*']}]}]}}
  change: {/spec/rules: null}
  errors:
  - "spec: Invalid value: {\"PriorityLevelConfiguration\":{\"Name\":\"exempt\"},\"MatchingPrecedence\":1,\"DistinguisherMethod\":null,\"Rules\":null}: spec of 'exempt' must equal the fixed value"
