# Source of the rules: ValidateResourceQuota and its updates in pkg/apis/core/validation of
# Kubernetes 1.36.
base:
  apiVersion: v1
  kind: ResourceQuota
  metadata: {name: x, namespace: default}
  spec: {hard: {pods: "1"}}
create:
- change: {/spec/hard/pods: "-1"}
  errors: ["spec.hard[pods]: Invalid value: \"-1\": must be greater than or equal to 0"]
- change: {/spec/hard/pods: 500m}
  errors: ["spec.hard[pods]: Invalid value: \"500m\": must be an integer"]
- change: {/spec/hard/cpu: 500m, /spec/hard/requests.storage: 1Gi, /spec/hard/count~1a.b: 1}
- change: {/spec/hard/storage: 1}
  errors: ["spec.hard[storage]: Invalid value: \"storage\": must be a standard resource for quota"]
- change: {/spec/scopes: [X]}
  errors: ["spec.scopes: Invalid value: [\"X\"]: unsupported scope"]
- change: {/spec/scopes: [BestEffort, NotBestEffort]}
  errors: ["spec.scopes: Invalid value: [\"BestEffort\",\"NotBestEffort\"]: conflicting scopes"]
- change: {/spec/scopes: [BestEffort], /spec/hard: {cpu: "1"}}
  errors: ["spec.scopes: Invalid value: [\"BestEffort\"]: unsupported scope applied to resource"]
- change: {/spec/scopes: [VolumeAttributesClass]}
  errors: ["spec.scopes: Invalid value: [\"VolumeAttributesClass\"]: unsupported scope applied to resource"]
- change: {/spec/scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In}]}}
  errors: ["spec.scopeSelector.matchExpressions.values: Required value: must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"]
- change: {/spec/scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Exists, values: [a]}]}}
  errors: ["spec.scopeSelector.matchExpressions.values: Invalid value: [\"a\"]: must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"]
- change: {/spec/scopeSelector: {matchExpressions: [{scopeName: X, operator: Z}]}}
  errors:
  - "spec.scopeSelector.matchExpressions.scopeName: Invalid value: \"X\": unsupported scope"
  - "spec.scopeSelector.matchExpressions.operator: Invalid value: \"Z\": not a valid selector operator"
- change: {/spec/scopeSelector: {matchExpressions: [{scopeName: BestEffort, operator: DoesNotExist}]}}
  errors: ["spec.scopeSelector.matchExpressions.operator: Invalid value: \"DoesNotExist\": must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"]
update:
- change: {/spec/hard/pods: "2"}
- change: {/spec/scopes: [BestEffort]}
  errors: ["spec.scopes: Invalid value: [\"BestEffort\"]: field is immutable"]
status:
- change: {/status/used: {pods: "-1"}}
  errors: ["status.used[pods]: Invalid value: \"-1\": must be greater than or equal to 0"]
