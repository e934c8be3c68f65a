resource: csidrivers.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: CSIDriver
rows:
- name: of few words
  object: {spec: {}}
  cells: ["x", true, false, false, "<unset>", false, "<none>", "60m"]
- name: in full
  object: {spec: {attachRequired: false, podInfoOnMount: true, storageCapacity: true, requiresRepublish: true, tokenRequests: [{audience: a}, {audience: ''}, {audience: b}], volumeLifecycleModes: [Persistent, Ephemeral]}}
  cells: ["x", false, true, true, "a,,b", true, "Persistent,Ephemeral", "60m"]
- name: without token requests
  object: {spec: {attachRequired: true, tokenRequests: []}}
  cells: ["x", true, false, false, "", false, "<none>", "60m"]
