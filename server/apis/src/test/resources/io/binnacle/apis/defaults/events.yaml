source: the Go type of Kubernetes 1.36
base: {apiVersion: v1, kind: Event, metadata: {name: x, namespace: default}, involvedObject: {kind: Pod, name: p, namespace: default}}
created:
- {sent: {}, comes: {/source: {}, /firstTimestamp: null, /lastTimestamp: null, /eventTime: null, /reportingComponent: "", /reportingInstance: ""}, source: core/v1 Event}
- {sent: {/count: 0}, comes: {/count: null, /type: null}, source: core/v1 Event}
