# Source of the rules: ValidateIPAddress in pkg/apis/networking/validation of Kubernetes 1.36.
base:
  apiVersion: networking.k8s.io/v1
  kind: IPAddress
  metadata: {name: 10.0.0.1}
  spec: {parentRef: {resource: services, name: a, namespace: b}}
create:
- change: {/spec/parentRef: null}
  errors: ["spec.parentRef: Required value"]
- change: {/spec/parentRef: {}}
  errors: ["spec.parentRef.resource: Required value", "spec.parentRef.name: Required value"]
- change: {/metadata/name: x}
  errors: ["metadata.name: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"]
- change: {/metadata/name: "2001:db8:0::1"}
  errors: ["metadata.name: Invalid value: \"2001:db8:0::1\": must be in canonical form (\"2001:db8::1\")"]
- change: {/metadata/name: a, /metadata/generateName: 1-}
  errors:
  - "metadata.generateName: Invalid value: \"1-\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "metadata.name: Invalid value: \"a\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
# That a name is needed is a rule of the metadata.
- change: {/metadata/name: ''}
  errors: []
- kubernetes: "1.37"
  change: {/spec/parentRef: {namespace: a/b}}
  errors:
  - "spec.parentRef.namespace: Invalid value: \"a/b\": may not contain '/'"
  - "spec.parentRef.resource: Required value"
  - "spec.parentRef.name: Required value"
- kubernetes: "1.37"
  change: {/spec/parentRef: null}
  errors:
  - "spec.parentRef: Required value"
update:
- change: {/spec/parentRef/name: c}
  errors: ["spec.parentRef: Invalid value: {\"Group\":\"\",\"Resource\":\"services\",\"Namespace\":\"b\",\"Name\":\"c\"}: field is immutable"]
- change: {/spec/parentRef/name: ''}
  errors:
  - "spec.parentRef.name: Required value"
  - "spec.parentRef: Invalid value: {\"Group\":\"\",\"Resource\":\"services\",\"Namespace\":\"b\",\"Name\":\"\"}: field is immutable"
- change: {/spec/parentRef/group: B_}
  errors:
  - "spec.parentRef.group: Invalid value: \"B_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.parentRef: Invalid value: {\"Group\":\"B_\",\"Resource\":\"services\",\"Namespace\":\"b\",\"Name\":\"a\"}: field is immutable"
- kubernetes: "1.37"
  change: {/spec/parentRef/name: ""}
  errors:
  - "spec.parentRef.name: Required value"
  - "spec.parentRef: Invalid value: null: field is immutable"
- kubernetes: "1.37"
  change: {/spec/parentRef: null}
  errors:
  - "spec.parentRef: Required value"
  - "spec.parentRef: Invalid value: null: field is immutable"
