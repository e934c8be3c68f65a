# Source of the rules: ValidateDeviceClass and ValidateDeviceClassUpdate in
# pkg/apis/resource/validation of Kubernetes 1.36.
base:
  apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: {name: x, resourceVersion: '1'}
  spec: {}
create:
- change: {}
- change: {/spec/selectors: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}], /spec/config: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
  errors:
  - "spec.selectors: Too many: 33: must have at most 32 items"
  - "spec.config: Too many: 33: must have at most 32 items"
- change: {/spec/selectors: [{}, {cel: {expression: 'true'}}], /spec/config: [{}, {opaque: {}}], /spec/extendedResourceName: a}
  errors:
  - "spec.selectors[0].cel: Required value"
  - "spec.config[0].opaque: Required value"
  - "spec.config[1].opaque.driver: Required value"
  - "spec.config[1].opaque.parameters: Required value"
  - "spec.extendedResourceName: Invalid value: \"a\": must be a valid extended resource name"
- change: {/spec/extendedResourceName: requests.a.b/c}
  errors:
  - "spec.extendedResourceName: Invalid value: \"requests.a.b/c\": must be a valid extended resource name"
- change: {/spec/extendedResourceName: a.b/c}
- change: {/spec/extendedResourceName: kubernetes.io/c}
  errors:
  - "spec.extendedResourceName: Invalid value: \"kubernetes.io/c\": must be a valid extended resource name"
update:
- change: {/spec/selectors: [{}]}
  errors:
  - "spec.selectors[0].cel: Required value"
- change: {/spec/config: [{}]}
  errors:
  - "spec.config[0].opaque: Required value"
