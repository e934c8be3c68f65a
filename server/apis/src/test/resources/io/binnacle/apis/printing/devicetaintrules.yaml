resource: devicetaintrules.resource.k8s.io
apiVersion: resource.k8s.io/v1
kind: DeviceTaintRule
kubernetes: "1.37"
rows:
- name: with a time
  object: {spec: {taint: {key: a, value: b, effect: NoExecute, timeAdded: "2025-12-31T23:50:00Z"}}}
  cells: ["x", "a", "b", "NoExecute", "10m", "60m"]
- name: without a time
  object: {spec: {taint: {key: a, effect: None}}}
  cells: ["x", "a", "", "None", "", "60m"]
