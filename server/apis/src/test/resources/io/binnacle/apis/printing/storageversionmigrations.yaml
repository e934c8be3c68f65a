kubernetes: "1.37"
resource: storageversionmigrations.storagemigration.k8s.io
apiVersion: storagemigration.k8s.io/v1
kind: StorageVersionMigration
rows:
- name: not started
  object: {spec: {resource: {group: "", resource: secrets}}}
  cells: ["x", "secrets", "Unknown"]
- name: just finished
  object:
    spec: {resource: {group: apps, resource: deployments}}
    status: {conditions: [{type: Running, status: "True"}, {type: Succeeded, status: "True"}, {type: Other, status: "True"}]}
  cells: ["x", "deployments.apps", "Succeeded"]
