source: pkg/apis/admissionregistration/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: {name: x}, spec: {reinvocationPolicy: Never, matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: \"test\", path: \"/kind\", value: \"Pod\"}]"}}]}}
created:
- {sent: {}, comes: {/spec/failurePolicy: Fail}, source: SetDefaults_MutatingAdmissionPolicySpec}
- {sent: {/spec/failurePolicy: Ignore}, comes: {/spec/failurePolicy: Ignore}, source: SetDefaults_MutatingAdmissionPolicySpec}
- {sent: {}, comes: {/spec/matchConstraints/matchPolicy: Equivalent, /spec/matchConstraints/namespaceSelector: {}, /spec/matchConstraints/objectSelector: {}, /spec/matchConstraints/resourceRules/0/scope: "*"}, source: SetDefaults_MatchResources}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/admissionregistration/mutatingadmissionpolicy PrepareForCreate}
