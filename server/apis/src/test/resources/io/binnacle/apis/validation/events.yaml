# Source of the rules: ValidateEventCreate in pkg/apis/core/validation of Kubernetes 1.36.
base:
  apiVersion: v1
  kind: Event
  metadata: {name: x, namespace: default}
  involvedObject: {kind: Pod, name: a, namespace: default}
create:
- change: {/type: whatever}
- change: {/involvedObject/namespace: other}
  errors: ["involvedObject.namespace: Invalid value: \"other\": does not match event.namespace"]
- change: {/involvedObject/namespace: null}
- change: {/involvedObject/namespace: null, /metadata/namespace: other}
  errors: ["involvedObject.namespace: Invalid value: \"\": does not match event.namespace"]
- change: {/eventTime: "2024-01-01T00:00:00.000000Z", /reportingComponent: a.b/c, /reportingInstance: i, /action: a, /reason: r}
- change: {/eventTime: "2024-01-01T00:00:00.000000Z", /reportingComponent: a.b/c}
  errors: ["reportingInstance: Required value", "action: Required value", "reason: Required value"]
- change: {/eventTime: "2024-01-01T00:00:00.000000Z", /metadata/namespace: other, /involvedObject/namespace: null, /reportingComponent: a.b/c, /reportingInstance: i, /action: a, /reason: r}
  errors: ["involvedObject.namespace: Invalid value: \"\": does not match event.namespace"]
- change: {/apiVersion: events.k8s.io/v1, /involvedObject: null, /regarding: {kind: Pod, name: a, namespace: default}, /reportingController: a.b/c, /reportingInstance: i, /action: a, /reason: r, /type: Normal}
  errors: ["eventTime: Required value"]
- change: {/apiVersion: events.k8s.io/v1, /involvedObject: null, /regarding: {kind: Pod, name: a, namespace: default}, /eventTime: "2024-01-01T00:00:00.000000Z", /reportingController: a.b/c, /reportingInstance: i, /action: a, /reason: r, /type: X, /series: {count: 1}, /deprecatedCount: 1}
  errors:
  - "series.count: Invalid value: \"\": should be at least 2"
  - "series.lastObservedTime: Required value"
  - "type: Invalid value: \"\": has invalid value: X"
  - "count: Invalid value: \"\": needs to be unset"
