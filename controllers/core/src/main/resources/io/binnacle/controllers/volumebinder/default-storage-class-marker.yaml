# The name is in the stores of users, so it must never change.
apiVersion: v1
kind: ConfigMap
metadata:
  name: binnacle-default-storage-class
  namespace: kube-system
  annotations:
    kubernetes.io/description: While this ConfigMap exists, Binnacle does not create a default StorageClass.
