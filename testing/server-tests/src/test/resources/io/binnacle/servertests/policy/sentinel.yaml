# Policies that come into force after those made before them: a Lease gets a label, and that a warning.
given:
- send: POST /apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies
  body:
    metadata: {name: $ns-sentinel}
    spec:
      matchConstraints:
        resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [leases]}]
      reinvocationPolicy: Never
      mutations:
      - patchType: ApplyConfiguration
        applyConfiguration: {expression: "Object{metadata: Object.metadata{labels: {'seen': '$ns'}}}"}
- send: POST /apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings
  body: {metadata: {name: $ns-sentinel}, spec: {policyName: $ns-sentinel}}
- send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies
  body:
    metadata: {name: $ns-sentinel}
    spec:
      matchConstraints:
        resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [leases]}]
      validations:
      - expression: "object.?metadata.labels.seen.orValue('') != '$ns'"
        message: $ns is ready
- send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings
  body: {metadata: {name: $ns-sentinel}, spec: {policyName: $ns-sentinel, validationActions: [Warn]}}
repeat: {send: "POST /apis/coordination.k8s.io/v1/namespaces/$ns/leases?dryRun=All", body: {metadata: {name: sentinel}}}
warning: $ns is ready
