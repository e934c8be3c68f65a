source: pkg/registry/networking/ingress/strategy.go of Kubernetes 1.36
base: {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: x, namespace: default}, spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}}]}}
created:
- {sent: {/spec/rules/0/http/paths/0/pathType: null}, comes: {/spec/rules/0/http/paths/0/pathType: null, /spec/ingressClassName: null}, source: there is no default}
- {sent: {}, comes: {/status: {loadBalancer: {}}, /metadata/generation: 1}, source: PrepareForCreate}
- {sent: {/status: {loadBalancer: {ingress: [{ip: 1.2.3.4}]}}}, comes: {/status: {loadBalancer: {}}}, source: PrepareForCreate}
