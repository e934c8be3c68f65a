resource: priorityclasses.scheduling.k8s.io
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
rows:
- name: of a value
  object: {value: 1000, preemptionPolicy: Never}
  cells: ["x", 1000, false, "60m", "Never"]
- name: the default, below zero
  object: {value: -5, globalDefault: true, preemptionPolicy: PreemptLowerPriority}
  cells: ["x", -5, true, "60m", "PreemptLowerPriority"]
- name: of no policy
  object: {value: 2000001000}
  cells: ["x", 2000001000, false, "60m", ""]
