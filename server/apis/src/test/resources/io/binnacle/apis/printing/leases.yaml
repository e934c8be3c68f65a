resource: leases.coordination.k8s.io
apiVersion: coordination.k8s.io/v1
kind: Lease
rows:
- name: held
  object: {spec: {holderIdentity: n1, leaseDurationSeconds: 40}}
  cells: ["x", "n1", "60m"]
- name: free
  object: {spec: {}}
  cells: ["x", "", "60m"]
