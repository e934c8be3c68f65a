resource: resourceclaims.resource.k8s.io
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
rows:
- name: pending
  object: {spec: {}}
  cells: ["x", "pending", "60m"]
- name: allocated
  object: {spec: {}, status: {allocation: {}}}
  cells: ["x", "allocated", "60m"]
- name: allocated and reserved
  object: {spec: {}, status: {allocation: {}, reservedFor: [{resource: pods, name: p, uid: u}]}}
  cells: ["x", "allocated,reserved", "60m"]
- name: reserved without an allocation
  object: {spec: {}, status: {reservedFor: [{resource: pods, name: p, uid: u}]}}
  cells: ["x", "pending", "60m"]
- name: being deleted
  object: {metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}, spec: {}}
  cells: ["x", "deleted", "60m"]
- name: allocated, reserved and being deleted
  object: {metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}, spec: {}, status: {allocation: {}, reservedFor: [{resource: pods, name: p, uid: u}]}}
  cells: ["x", "deleted,allocated,reserved", "60m"]
