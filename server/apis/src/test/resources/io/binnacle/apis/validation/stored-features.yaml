# While a feature gate is disabled, a template that already uses the feature can keep using it.
kubernetes: "1.35"
base:
  apiVersion: v1
  kind: PodTemplate
  metadata: {name: x, namespace: default}
  template:
    spec:
      containers: [{name: c, image: i}]
      initContainers:
      - {name: s, image: i, restartPolicy: Always, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}
update:
- change: {/template/spec/initContainers/0/restartPolicyRules/0/action: RestartAllContainers}
