source: pkg/apis/admissionregistration/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: x}, spec: {policyName: p, validationActions: [Deny]}}
created:
- {sent: {}, comes: {/spec/matchResources: null}, source: SetDefaults_MatchResources}
- {sent: {/spec/matchResources: {}}, comes: {/spec/matchResources: {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}}}, source: SetDefaults_MatchResources}
- {sent: {/spec/paramRef: {name: r}}, comes: {/spec/paramRef: {name: r}}, source: the Go type}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/admissionregistration/validatingadmissionpolicybinding PrepareForCreate}
