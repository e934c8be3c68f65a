# Source of the rules: ValidateConfigMap and ValidateConfigMapUpdate in pkg/apis/core/validation of
# Kubernetes 1.36.
base:
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: x, namespace: default}
  data: {a: b}
create:
- change: {/binaryData: {c: AA==}}
- change: {/binaryData: {a: AA==}}
  errors: ["data[a]: Invalid value: \"a\": duplicate of key present in binaryData"]
- change: {/data/..: b}
  errors: ["data[..]: Invalid value: \"..\": must not be '..'"]
- change: {/data/..a: b}
  errors: ["data[..a]: Invalid value: \"..a\": must not start with '..'"]
- change: {/binaryData: {.: AA==}}
  errors: ["binaryData[.]: Invalid value: \".\": must not be '.'"]
update:
- from: {/immutable: true}
  change: {/data/a: c}
  errors: ["data: Forbidden: field is immutable when `immutable` is set"]
- from: {/immutable: true}
  change: {/immutable: false, /binaryData: {c: AA==}}
  errors:
  - "immutable: Forbidden: field is immutable when `immutable` is set"
  - "binaryData: Forbidden: field is immutable when `immutable` is set"
- from: {/immutable: true}
  change: {/metadata/labels: {a: b}}
- change: {/immutable: true, /data/a: c}
