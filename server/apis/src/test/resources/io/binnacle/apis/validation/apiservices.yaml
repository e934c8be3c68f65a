# Source of the rules: ValidateAPIService in kube-aggregator of Kubernetes 1.36.
base:
  apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.a.b}
  spec: {group: a.b, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {name: a, namespace: b}}
create:
- change: {/spec/version: v2}
  errors: ["metadata.name: Invalid value: \"v1.a.b\": must be `spec.version+\".\"+spec.group`: \"v2.a.b\""]
- change: {/metadata/generateName: v1-}
  errors: ["metadata.generateName: Invalid value: \"v1-\": must be `spec.version+\".\"+spec.group`: \"v1.a.b\""]
# That a name is needed is a rule of the metadata.
- change: {/metadata/name: ''}
  errors: []
- change: {/spec/groupPriorityMinimum: 20001, /spec/versionPriority: 1001}
  errors: ["spec.groupPriorityMinimum: Invalid value: 20001: must be positive and less than 20000", "spec.versionPriority: Invalid value: 1001: must be positive and less than 1000"]
- change: {/spec/service: null, /spec/insecureSkipTLSVerify: true}
  errors: ["spec.insecureSkipTLSVerify: Invalid value: true: local APIServices may not have insecureSkipTLSVerify"]
