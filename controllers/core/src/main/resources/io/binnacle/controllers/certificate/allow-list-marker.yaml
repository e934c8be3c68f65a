- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: binnacle-serving-allow-list
    namespace: kube-system
    annotations:
      kubernetes.io/description: >-
        Its creation time is when the allow list for kubelet serving certificates took effect.
        Older Nodes keep their primary addresses. Do not delete it.
