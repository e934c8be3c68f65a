resource: namespaces
apiVersion: v1
kind: Namespace
rows:
- name: active
  object: {status: {phase: Active}}
  cells: ["x", "Active", "60m"]
- name: terminating
  object: {metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}, status: {phase: Terminating}}
  cells: ["x", "Terminating", "60m"]
