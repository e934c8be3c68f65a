apiVersion: v1
kind: Config
clusters:
- name: ""
  cluster: {server: $server, certificate-authority-data: $caBundle}
