# Source of the rules: pkg/apis/storagemigration/validation of Kubernetes 1.37.
kubernetes: "1.37"
base:
  apiVersion: storagemigration.k8s.io/v1
  kind: StorageVersionMigration
  metadata: {name: x}
  spec: {resource: {group: apps, resource: deployments}}
create:
- change: {/spec/resource/group: ""}
- change: {/spec/resource/resource: ""}
  errors: ["spec.resource.resource: Required value: resource is required to be set"]
- change: {/spec/resource/resource: 1a}
  errors: ["spec.resource.resource: Invalid value: \"1a\": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"]
update:
- change: {/spec/resource/resource: replicasets}
  errors: ["spec: Invalid value: {\"Resource\":{\"group\":\"apps\",\"resource\":\"replicasets\"}}: field is immutable"]
status:
- change: {/status/resourceVersion: "12"}
- change: {/status/resourceVersion: "012"}
  errors: ["status.resourceVersion: Invalid value: \"012\": resource version is not well formed: 012"]
- from: {/status/resourceVersion: "12"}
  change: {/status/resourceVersion: "13"}
  errors: ["status.resourceVersion: Invalid value: \"13\": field is immutable"]
- change:
    /status/conditions:
    - {type: Succeeded, status: "True", reason: R, lastTransitionTime: "2026-01-01T00:00:00Z"}
    - {type: Failed, status: "True", reason: R, lastTransitionTime: "2026-01-01T00:00:00Z"}
  errors: ['status.conditions: Invalid value: [{"type":"Succeeded","status":"True","lastTransitionTime":"2026-01-01T00:00:00Z","reason":"R","message":""},{"type":"Failed","status":"True","lastTransitionTime":"2026-01-01T00:00:00Z","reason":"R","message":""}]: Both success and failed conditions cannot be true at the same time']
- from: {/status/conditions: [{type: Succeeded, status: "True", reason: R, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  change: {/status: {}}
  errors: ["status.conditions: Invalid value: null: Success condition cannot be set to false once it is true"]
- from: {/status/conditions: [{type: Failed, status: "True", reason: R, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
  change: {/status: {}}
  errors: ["status.conditions: Invalid value: null: Failed condition cannot be set to false once it is true"]
