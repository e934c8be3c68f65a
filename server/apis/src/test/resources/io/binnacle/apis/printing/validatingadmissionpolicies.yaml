resource: validatingadmissionpolicies.admissionregistration.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
rows:
- name: with parameters
  object: {spec: {paramKind: {apiVersion: v1, kind: ConfigMap}, validations: [{expression: 'true'}, {expression: 'false'}]}}
  cells: ["x", 2, "v1/ConfigMap", "60m"]
- name: without
  object: {spec: {}}
  cells: ["x", 0, "<unset>", "60m"]
