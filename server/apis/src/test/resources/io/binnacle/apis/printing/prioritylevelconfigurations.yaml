resource: prioritylevelconfigurations.flowcontrol.apiserver.k8s.io
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
rows:
- name: exempt
  object: {spec: {type: Exempt, exempt: {nominalConcurrencyShares: 0, lendablePercent: 0}}}
  cells: ["x", "Exempt", "<none>", "<none>", "<none>", "<none>", "60m"]
- name: limited, queues
  object: {spec: {type: Limited, limited: {nominalConcurrencyShares: 30, limitResponse: {type: Queue, queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}}}}
  cells: ["x", "Limited", 30, 64, 8, 50, "60m"]
- name: limited, rejects
  object: {spec: {type: Limited, limited: {nominalConcurrencyShares: 5, limitResponse: {type: Reject}}}}
  cells: ["x", "Limited", 5, "<none>", "<none>", "<none>", "60m"]
