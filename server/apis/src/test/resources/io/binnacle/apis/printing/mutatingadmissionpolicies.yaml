resource: mutatingadmissionpolicies.admissionregistration.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
rows:
- name: with parameters
  object: {spec: {paramKind: {apiVersion: v1, kind: ConfigMap}, mutations: [{patchType: JSONPatch}, {patchType: ApplyConfiguration}]}}
  cells: ["x", 2, "v1/ConfigMap", "60m"]
- name: without
  object: {spec: {}}
  cells: ["x", 0, "<unset>", "60m"]
