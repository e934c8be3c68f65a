resource: validatingadmissionpolicybindings.admissionregistration.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
rows:
- name: without parameters
  object: {spec: {policyName: p}}
  cells: ["x", "p", "<unset>", "60m"]
- name: parameters by name
  object: {spec: {policyName: p, paramRef: {name: c, parameterNotFoundAction: Deny}}}
  cells: ["x", "p", "*/c", "60m"]
- name: parameters by name in a namespace
  object: {spec: {policyName: p, paramRef: {name: c, namespace: d, parameterNotFoundAction: Deny}}}
  cells: ["x", "p", "d/c", "60m"]
- name: parameters by labels
  object: {spec: {policyName: p, paramRef: {selector: {matchLabels: {b: '2', a: '1'}}, parameterNotFoundAction: Deny}}}
  cells: ["x", "p", "&LabelSelector{MatchLabels:map[string]string{a: 1,b: 2,},MatchExpressions:[]LabelSelectorRequirement{},}", "60m"]
- name: parameters by a selector of expressions
  object: {spec: {policyName: p, paramRef: {selector: {matchExpressions: [{key: k, operator: In, values: [x, z]}, {key: l, operator: Exists}]}, parameterNotFoundAction: Allow}}}
  cells: ["x", "p", "&LabelSelector{MatchLabels:map[string]string{},MatchExpressions:[]LabelSelectorRequirement{LabelSelectorRequirement{Key:k,Operator:In,Values:[x z],},LabelSelectorRequirement{Key:l,Operator:Exists,Values:[],},},}", "60m"]
- name: all parameters
  object: {spec: {policyName: p, paramRef: {selector: {}, parameterNotFoundAction: Allow}}}
  cells: ["x", "p", "&LabelSelector{MatchLabels:map[string]string{},MatchExpressions:[]LabelSelectorRequirement{},}", "60m"]
