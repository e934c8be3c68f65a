source: pkg/registry/resource/devicetaintrule of Kubernetes 1.37
kubernetes: "1.37"
base: {apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule, metadata: {name: x}, spec: {taint: {key: a, effect: None, timeAdded: "2020-01-01T00:00:00Z"}}}
created:
- {sent: {}, comes: {/metadata/generation: 1, /spec/taint/timeAdded: "2020-01-01T00:00:00Z"}, source: PrepareForCreate}
- {sent: {/spec/taint/timeAdded: null}, comes: {/spec/taint/timeAdded: "2026-01-02T03:04:05Z"}, source: SetDefaults_DeviceTaint}
- {sent: {/status: {conditions: [{type: A}]}}, comes: {/status: {}}, source: PrepareForCreate}
updated:
- {sent: {/spec/taint/key: b}, comes: {/metadata/generation: 2, /spec/taint/timeAdded: "2020-01-01T00:00:00Z"}, source: PrepareForUpdate}
- {sent: {/spec/taint/effect: NoExecute}, comes: {/spec/taint/timeAdded: "2026-01-02T03:04:05Z"}, source: PrepareForUpdate}
- {sent: {/spec/taint/effect: NoExecute, /spec/taint/timeAdded: "2021-01-01T00:00:00Z"}, comes: {/spec/taint/timeAdded: "2021-01-01T00:00:00Z"}, source: PrepareForUpdate}
