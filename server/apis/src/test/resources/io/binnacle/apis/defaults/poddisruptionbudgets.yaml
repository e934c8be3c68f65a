source: pkg/registry/policy/poddisruptionbudget/strategy.go of Kubernetes 1.36
base: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: x, namespace: default}, spec: {selector: {matchLabels: {a: b}}}}
created:
- {sent: {}, comes: {/spec: {selector: {matchLabels: {a: b}}}}, source: there is no default}
- {sent: {/spec/selector: {}}, comes: {/spec: {selector: {}}}, source: there is no default}
- {sent: {/spec/minAvailable: 50%}, comes: {/spec/minAvailable: 50%, /spec/maxUnavailable: null}, source: there is no default}
- {sent: {/status: {disruptionsAllowed: 3}}, comes: {/status: {disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0}}, source: PrepareForCreate}
- {sent: {}, comes: {/metadata/generation: 1, /spec/unhealthyPodEvictionPolicy: null}, source: PrepareForCreate}
- {kubernetes: "1.37", sent: {/spec/selector: {matchExpressions: [{key: pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match, operator: DoesNotExist}]}}, comes: {/spec/selector: {}}, source: pkg/registry/policy/poddisruptionbudget}
- {kubernetes: "1.37", sent: {/spec/selector: {matchExpressions: [{key: pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match, operator: Exists}]}}, comes: {/spec/selector/matchExpressions/0/operator: Exists}, source: pkg/registry/policy/poddisruptionbudget}
