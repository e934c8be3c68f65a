source: pkg/apis/admissionregistration/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: {name: x}, spec: {policyName: p}}
created:
- {sent: {/spec/matchResources: {objectSelector: {matchLabels: {a: b}}}}, comes: {/spec/matchResources: {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {matchLabels: {a: b}}}}, source: SetDefaults_MatchResources}
- {sent: {}, comes: {/spec: {policyName: p}, /metadata/generation: 1}, source: pkg/registry/admissionregistration/mutatingadmissionpolicybinding PrepareForCreate}
