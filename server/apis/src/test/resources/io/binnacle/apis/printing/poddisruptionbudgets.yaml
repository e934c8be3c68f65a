resource: poddisruptionbudgets.policy
apiVersion: policy/v1
kind: PodDisruptionBudget
rows:
- name: least available, a share
  object: {spec: {minAvailable: 50%}, status: {disruptionsAllowed: 2}}
  cells: ["x", "50%", "N/A", 2, "60m"]
- name: most unavailable, a number
  object: {spec: {maxUnavailable: 0}}
  cells: ["x", "N/A", "0", 0, "60m"]
- name: neither
  object: {spec: {selector: {}}}
  cells: ["x", "N/A", "N/A", 0, "60m"]
