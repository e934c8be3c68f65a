source: pkg/registry/networking/ipaddress/strategy.go of Kubernetes 1.36
base: {apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 10.0.0.1}, spec: {parentRef: {resource: services, namespace: s, name: m}}}
created:
- {sent: {}, comes: {/spec: {parentRef: {resource: services, namespace: s, name: m}}, /metadata/generation: null}, source: PrepareForCreate}
- {sent: {/spec/parentRef/group: ""}, comes: {/spec/parentRef/group: null}, source: the Go type}
