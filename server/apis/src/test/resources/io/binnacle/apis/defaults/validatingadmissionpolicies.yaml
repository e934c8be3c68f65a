source: pkg/apis/admissionregistration/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: x}, spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, validations: [{expression: "true"}]}}
created:
- {sent: {}, comes: {/spec/failurePolicy: Fail}, source: SetDefaults_ValidatingAdmissionPolicySpec}
- {sent: {/spec/failurePolicy: Ignore}, comes: {/spec/failurePolicy: Ignore}, source: SetDefaults_ValidatingAdmissionPolicySpec}
- {sent: {}, comes: {/spec/matchConstraints/matchPolicy: Equivalent, /spec/matchConstraints/namespaceSelector: {}, /spec/matchConstraints/objectSelector: {}}, source: SetDefaults_MatchResources}
- {sent: {/spec/matchConstraints/matchPolicy: Exact}, comes: {/spec/matchConstraints/matchPolicy: Exact}, source: SetDefaults_MatchResources}
- {sent: {}, comes: {/spec/matchConstraints/resourceRules/0/scope: "*"}, source: SetDefaults_Rule}
- {sent: {/spec/matchConstraints/excludeResourceRules: [{operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, comes: {/spec/matchConstraints/excludeResourceRules/0/scope: "*"}, source: SetDefaults_Rule}
- {sent: {/spec/matchConstraints: null}, comes: {/spec/matchConstraints: null}, source: SetDefaults_MatchResources}
- {sent: {}, comes: {/spec/validations/0/reason: null}, source: the Go type}
- {sent: {/status: {observedGeneration: 4}}, comes: {/status: {}, /metadata/generation: 1}, source: pkg/registry/admissionregistration/validatingadmissionpolicy PrepareForCreate}
