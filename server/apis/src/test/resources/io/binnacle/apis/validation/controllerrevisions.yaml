# Source of the rules: ValidateControllerRevisionCreate in pkg/apis/apps/validation of Kubernetes 1.36.
# ControllerRevisionDataTest has the updates.
base:
  apiVersion: apps/v1
  kind: ControllerRevision
  metadata: {name: x, namespace: default, resourceVersion: '1'}
  revision: 1
  data: {a: 1}
create:
- change: {}
- change: {/revision: -1}
  errors:
  - "revision: Invalid value: -1: must be greater than or equal to 0"
- change: {/data: null}
  errors:
  - "data: Required value: data is mandatory"
