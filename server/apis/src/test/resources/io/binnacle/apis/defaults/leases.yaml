source: pkg/registry/coordination/lease/strategy.go of Kubernetes 1.36
base: {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: x, namespace: default}, spec: {holderIdentity: h}}
created:
- {sent: {}, comes: {/spec: {holderIdentity: h}}, source: PrepareForCreate}
- {sent: {/spec/strategy: OldestEmulationVersion}, comes: {/spec/strategy: null}, source: PrepareForCreate}
- {sent: {/spec/preferredHolder: p}, comes: {/spec/preferredHolder: null}, source: PrepareForCreate}
- {sent: {/spec/acquireTime: "2026-01-02T05:04:05.100000+02:00"}, comes: {/spec/acquireTime: "2026-01-02T03:04:05.100000Z"}, source: apimachinery/pkg/apis/meta/v1 MicroTime MarshalJSON}
- {sent: {/spec/leaseTransitions: 0}, comes: {/spec/leaseTransitions: 0}, source: the Go type}
