resource: componentstatuses
apiVersion: v1
kind: ComponentStatus
rows:
- name: healthy
  object: {metadata: {name: etcd-0}, conditions: [{type: Healthy, status: 'True', message: ok}]}
  cells: ["etcd-0", "Healthy", "ok", ""]
- name: not healthy
  object: {metadata: {name: scheduler}, conditions: [{type: Healthy, status: 'False', message: 'Get "https://127.0.0.1:10259/healthz": refused', error: e}]}
  cells: ["scheduler", "Unhealthy", "Get \"https://127.0.0.1:10259/healthz\": refused", "e"]
- name: of unknown health
  object: {conditions: [{type: Healthy, status: Unknown}]}
  cells: ["x", "Unhealthy", "", ""]
- name: without a condition
  object: {conditions: [{type: Other, status: 'True', message: m}]}
  cells: ["x", "Unknown", "", ""]
