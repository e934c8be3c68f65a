source: pkg/registry/resource/deviceclass/strategy.go of Kubernetes 1.36
base: {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: x}, spec: {}}
created:
- {sent: {}, comes: {/spec: {}, /metadata/generation: 1}, source: PrepareForCreate}
- {sent: {/spec/extendedResourceName: example.com/a}, comes: {/spec/extendedResourceName: example.com/a}, source: dropDisabledDRAExtendedResourceFields}
- {kubernetes: "1.35", sent: {/spec/extendedResourceName: example.com/a}, comes: {/spec: {}}, source: dropDisabledFields}
