source: pkg/apis/networking/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: x}, spec: {controller: a.b/c}}
created:
- {sent: {}, comes: {/spec: {controller: a.b/c}}, source: SetDefaults_IngressClass}
- {sent: {/spec/parameters: {kind: k, name: m}}, comes: {/spec/parameters: {kind: k, name: m, scope: Cluster}}, source: SetDefaults_IngressClass}
- {sent: {/spec/parameters: {kind: k, name: m, scope: Namespace, namespace: s}}, comes: {/spec/parameters/scope: Namespace}, source: SetDefaults_IngressClass}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/networking/ingressclass PrepareForCreate}
