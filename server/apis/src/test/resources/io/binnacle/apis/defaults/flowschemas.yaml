source: pkg/apis/flowcontrol/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: x}, spec: {priorityLevelConfiguration: {name: p}}}
created:
- {sent: {}, comes: {/spec/matchingPrecedence: 1000}, source: SetDefaults_FlowSchemaSpec}
- {sent: {/spec/matchingPrecedence: 0}, comes: {/spec/matchingPrecedence: 1000}, source: SetDefaults_FlowSchemaSpec}
- {sent: {/spec/matchingPrecedence: 7}, comes: {/spec/matchingPrecedence: 7}, source: SetDefaults_FlowSchemaSpec}
- {sent: {}, comes: {/spec/distinguisherMethod: null, /spec/rules: null}, source: the Go type}
- {sent: {/status: {conditions: [{type: A}]}}, comes: {/status: {}, /metadata/generation: 1}, source: pkg/registry/flowcontrol/flowschema PrepareForCreate}
