apiVersion: v1
kind: Config
current-context: default
contexts:
- name: default
  context: {cluster: default, namespace: default, user: default}
clusters:
- name: default
  cluster:
    server: $server
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
users:
- name: default
  user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}
