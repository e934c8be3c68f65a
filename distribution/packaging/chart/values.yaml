# Raising it adds members. Before lowering it, remove the last members with "binnacle member remove".
replicas: 3

# Holds a rollout while a server is down, with a ValidatingAdmissionPolicy. Disable it if you may not create
# cluster-wide objects; then upgrade only while all Pods are ready.
guardRollouts: true

image:
  # Required: where you have pushed the image.
  repository: ""
  # Defaults to the chart's appVersion.
  tag: ""
  pullSecrets: []

# The name of a Secret with the keys cluster-secret and backup-key. If empty, the chart generates one. Set it if your
# tool runs "helm template", as Argo CD does, which would generate other keys each time.
existingSecret: ""

# More keys of the configuration file. A change restarts the servers one at a time.
config:
  logging-format: json

# More names for the serving certificate, such as that of a load balancer.
tlsSans: []

clusterDomain: cluster.local

service:
  type: ClusterIP
  annotations: {}

# The sizes and the storage classes, also of backups, are fixed at installation. The guide shows how to grow a volume.
persistence:
  size: 10Gi
  # Empty for the default StorageClass.
  storageClass: ""

# Encrypted backups that include the cluster's keys. The leader writes them.
backups:
  enabled: true
  interval: 6h
  keep: 7
  # A ReadWriteMany PersistentVolumeClaim for all servers. If empty, each server gets a second volume.
  existingClaim: ""
  size: 20Gi
  storageClass: ""

# How long a stopping server stays up while the Service and load balancers remove it.
shutdownDelaySeconds: 15

# The heap is 60% of the memory limit.
resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 2Gi

nodeSelector: {}
tolerations: []
