# Source of the rules: ValidateIngressCreate and ValidateIngressUpdate in
# pkg/apis/networking/validation of Kubernetes 1.36.
base:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: x, namespace: default}
  spec:
    rules:
    - host: a.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}
create:
- change: {/spec/rules: []}
  errors: ["spec: Invalid value: []: either `defaultBackend` or `rules` must be specified"]
- change: {/spec/rules: [], /spec/defaultBackend: {service: {name: s, port: {name: http}}}}
- change: {/spec/rules/0/http/paths: []}
  errors: ["spec.rules[0].http.paths: Required value"]
- change: {/spec/rules/0/http/paths/0/pathType: null}
  errors: ["spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified"]
- change: {/spec/rules/0/http/paths/0/pathType: X}
  errors: ["spec.rules[0].http.paths[0].pathType: Unsupported value: \"X\": supported values: \"Exact\", \"ImplementationSpecific\", \"Prefix\""]
- change: {/spec/rules/0/http/paths/0/path: a}
  errors: ["spec.rules[0].http.paths[0].path: Invalid value: \"a\": must be an absolute path"]
- change: {/spec/rules/0/http/paths/0/path: /a/./b%2F/..}
  errors:
  - "spec.rules[0].http.paths[0].path: Invalid value: \"/a/./b%2F/..\": must not contain '/./'"
  - "spec.rules[0].http.paths[0].path: Invalid value: \"/a/./b%2F/..\": must not contain '%2F'"
  - "spec.rules[0].http.paths[0].path: Invalid value: \"/a/./b%2F/..\": cannot end with '/..'"
- change: {/spec/rules/0/http/paths/0/pathType: ImplementationSpecific, /spec/rules/0/http/paths/0/path: //}
- change: {/spec/rules/0/http/paths/0/pathType: ImplementationSpecific, /spec/rules/0/http/paths/0/path: null}
- change: {/spec/rules/0/http/paths/0/backend: {}}
  errors: ["spec.rules[0].http.paths[0].backend: Invalid value: \"\": resource or service backend is required"]
- change: {/spec/rules/0/http/paths/0/backend/resource: {kind: a, name: b}}
  errors: ["spec.rules[0].http.paths[0].backend: Invalid value: \"\": cannot set both resource and service backends"]
- change: {/spec/rules/0/http/paths/0/backend: {resource: {kind: "", name: a/b}}}
  errors:
  - "spec.rules[0].http.paths[0].backend.resource.kind: Required value"
  - "spec.rules[0].http.paths[0].backend.resource.name: Invalid value: \"a/b\": may not contain '/'"
- change: {/spec/rules/0/http/paths/0/backend/service/name: ""}
  errors: ["spec.rules[0].http.paths[0].backend.service.name: Required value"]
- change: {/spec/rules/0/http/paths/0/backend/service/name: 1a}
- change: {/spec/rules/0/http/paths/0/backend/service/port: {}}
  errors: ["spec.rules[0].http.paths[0].backend: Required value: port name or number is required"]
- change: {/spec/rules/0/http/paths/0/backend/service/port/name: http}
  errors: ["spec.rules[0].http.paths[0].backend: Invalid value: \"\": cannot set both port name & port number"]
- change: {/spec/rules/0/http/paths/0/backend/service/port/number: 70000}
  errors: ["spec.rules[0].http.paths[0].backend.service.port.number: Invalid value: 70000: must be between 1 and 65535, inclusive"]
- change: {/spec/rules/0/http/paths/0/backend/service/port: {name: "80"}}
  errors: ["spec.rules[0].http.paths[0].backend.service.port.name: Invalid value: \"80\": must contain at least one letter (a-z)"]
- change: {/spec/rules/0/host: 1.2.3.4}
  errors: ["spec.rules[0].host: Invalid value: \"1.2.3.4\": must be a DNS name, not an IP address"]
- change: {/spec/rules/0/host: "*.example.com"}
- change: {/spec/rules/0/host: "a.*.com"}
  errors: ["spec.rules[0].host: Invalid value: \"a.*.com\": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"]
- change: {/metadata/annotations: {kubernetes.io/ingress.class: a}, /spec/ingressClassName: b}
  errors: ["annotations.kubernetes.io/ingress.class: Invalid value: \"a\": must match `ingressClassName` when both are specified"]
- change: {/spec/rules/0/http/paths/0/pathType: ""}
  errors: ["spec.rules[0].http.paths[0].pathType: Unsupported value: \"\": supported values: \"Exact\", \"ImplementationSpecific\", \"Prefix\""]
- change: {/spec/defaultBackend: {resource: {apiGroup: "", kind: a, name: b}}}
  errors: ["spec.defaultBackend.resource.apiGroup: Invalid value: \"\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"]
update:
- kubernetes: "1.35"
  from: {/spec/rules/0/http/paths/0/backend/service/name: 1a}
  change: {/spec/rules/0/http/paths/0/backend/service/name: 2a}
- change: {/metadata/annotations: {kubernetes.io/ingress.class: a}, /spec/ingressClassName: b}
- from: {/spec/rules/0/host: "*.a.com", /spec/rules/0/http/paths/0/backend: {}}
  change: {/metadata/labels: {a: b}}
status:
- change: {/status/loadBalancer/ingress: [{ip: 1.2.3}, {hostname: 1.2.3.4}]}
  errors:
  - "status.loadBalancer.ingress[0].ip: Invalid value: \"1.2.3\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "status.loadBalancer.ingress[1].hostname: Invalid value: \"1.2.3.4\": must be a DNS name, not an IP address"
