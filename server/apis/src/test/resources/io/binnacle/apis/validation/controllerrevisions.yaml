# Source of the rules: ValidateControllerRevisionCreate and ValidateControllerRevisionUpdate in
# pkg/apis/apps/validation of Kubernetes 1.36.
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
update:
- change: {/revision: 2}
- change: {/data: {a: 2}}
  errors:
  - "data: Invalid value: {\"a\":2}: field is immutable"
- change: {/revision: -1}
  errors:
  - "revision: Invalid value: -1: must be greater than or equal to 0"
