# Source of the rules: ValidateIngressClass in pkg/apis/networking/validation of Kubernetes 1.36.
base:
  apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata: {name: x}
  spec: {controller: a.b/c}
create:
- change: {/spec/controller: x}
  errors: ["spec.controller: Invalid value: \"x\": must be a domain-prefixed path (such as \"acme.io/foo\")"]
- change: {/spec/controller: ""}
  errors: ["spec.controller: Required value"]
- change: {/spec/parameters: {kind: "", name: a}}
  errors: ["spec.parameters.kind: Required value"]
- change: {/spec/parameters: {kind: a, name: b, scope: X}}
  errors: ["spec.parameters.scope: Unsupported value: \"X\": supported values: \"Cluster\", \"Namespace\""]
- change: {/spec/parameters: {kind: a, name: b, scope: Namespace}}
  errors: ["spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace'"]
- change: {/spec/parameters: {kind: a, name: b, scope: Cluster, namespace: other}}
  errors: ["spec.parameters.namespace: Forbidden: `parameters.scope` is set to 'Cluster'"]
- kubernetes: "1.37"
  change: {/spec/parameters: {scope: X}}
  errors:
  - "spec.parameters.scope: Unsupported value: \"X\": supported values: \"Cluster\", \"Namespace\""
  - "spec.parameters.kind: Required value"
  - "spec.parameters.name: Required value"
update:
- change: {/spec/controller: a.b/d}
  errors: ["spec.controller: Invalid value: \"a.b/d\": field is immutable"]
