source: pkg/registry/networking/servicecidr/strategy.go of Kubernetes 1.36
base: {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: x}, spec: {cidrs: [10.0.0.0/24]}}
created:
- {sent: {}, comes: {/spec: {cidrs: [10.0.0.0/24]}, /metadata/generation: null}, source: PrepareForCreate}
- {sent: {/status: {conditions: [{type: Ready, status: "True", reason: r, message: m, lastTransitionTime: "2026-01-02T03:04:05Z"}]}}, comes: {/status: {}}, source: PrepareForCreate}
