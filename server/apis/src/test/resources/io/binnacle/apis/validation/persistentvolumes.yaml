# Source of the rules: ValidatePersistentVolume and its updates in pkg/apis/core/validation of
# Kubernetes 1.36.
base:
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: x}
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}}
create:
- change: {/spec/accessModes: []}
  errors: ["spec.accessModes: Required value"]
- change: {/spec/capacity: {}}
  errors: ["spec.capacity: Required value", "spec.capacity: Unsupported value: {}: supported values: \"storage\""]
- change: {/spec/capacity: {cpu: "1"}}
  errors: ["spec.capacity: Unsupported value: {\"cpu\":\"1\"}: supported values: \"storage\""]
- change: {/spec/capacity/storage: "0"}
  errors: ["spec.capacity[storage]: Invalid value: \"0\": must be greater than zero"]
- change: {/spec/capacity/storage: "-1"}
  errors:
  - "spec.capacity[storage]: Invalid value: -1: must be a valid resource quantity"
  - "spec.capacity[storage]: Invalid value: \"-1\": must be greater than zero"
- change: {/spec/persistentVolumeReclaimPolicy: X}
  errors: ["spec.persistentVolumeReclaimPolicy: Unsupported value: \"X\": supported values: \"Delete\", \"Recycle\", \"Retain\""]
- change: {/spec/hostPath: null}
  errors: ["spec: Required value: must specify a volume type"]
- change: {/spec/nfs: {server: a, path: /b}}
  errors: ["spec.nfs: Forbidden: may not specify more than 1 volume type"]
- change: {/spec/hostPath/path: ""}
  errors: ["spec.hostPath.path: Required value"]
- change: {/spec/hostPath/path: /a/../b}
  errors: ["spec.hostPath.path: Invalid value: \"/a/../b\": must not contain '..'"]
- change: {/spec/hostPath/type: X}
  errors: ["spec.hostPath.type: Unsupported value: \"X\": supported values: \"\", \"BlockDevice\", \"CharDevice\", \"Directory\", \"DirectoryOrCreate\", \"File\", \"FileOrCreate\", \"Socket\""]
- change: {/spec/hostPath/path: /, /spec/persistentVolumeReclaimPolicy: Recycle}
  errors: ["spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'"]
- from: {/spec/hostPath: null}
  change: {/spec/nfs: {server: "", path: a}}
  errors: ["spec.nfs.server: Required value", "spec.nfs.path: Invalid value: \"a\": must be an absolute path"]
- from: {/spec/hostPath: null}
  change: {/spec/local: {path: /a}}
  errors: ["spec.nodeAffinity: Required value: Local volume requires node affinity"]
- from: {/spec/hostPath: null}
  change: {/spec/csi: {driver: "", volumeHandle: "", nodePublishSecretRef: {name: a}}}
  errors:
  - "spec.csi.driver: Required value"
  - "spec.csi.volumeHandle: Required value"
  - "spec.csi.nodePublishSecretRef.namespace: Required value"
- from: {/spec/hostPath: null}
  change: {/spec/iscsi: {targetPortal: a, iqn: x, lun: 256}}
  errors:
  - "spec.iscsi.iqn: Invalid value: \"x\": must be valid format"
  - "spec.iscsi.lun: Invalid value: 256: must be between 0 and 255, inclusive"
- from: {/spec/hostPath: null}
  change: {/spec/fc: {targetWWNs: [a]}}
  errors: ["spec.fc.lun: Required value: lun is required if targetWWNs is specified"]
- from: {/spec/hostPath: null}
  change: {/spec/gcePersistentDisk: {pdName: "", partition: 256}}
  errors:
  - "spec.persistentDisk.pdName: Required value"
  - "spec.persistentDisk.partition: Invalid value: 256: must be between 1 and 255, inclusive"
- change: {/spec/nodeAffinity: {}}
  errors: ["spec.nodeAffinity.required: Required value: must specify required node constraints"]
- change: {/spec/nodeAffinity: {required: {nodeSelectorTerms: []}}}
  errors: ["spec.nodeAffinity.required.nodeSelectorTerms: Required value: must have at least one node selector term"]
- change: {/spec/nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Gt, values: ["1", "2"]}], matchFields: [{key: b, operator: Exists}]}]}}}
  errors:
  - "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values: Required value: must be specified single value when `operator` is 'Lt' or 'Gt'"
  - "spec.nodeAffinity.required.nodeSelectorTerms[0].matchFields[0].operator: Invalid value: \"Exists\": not a valid selector operator"
  - "spec.nodeAffinity.required.nodeSelectorTerms[0].matchFields[0].key: Invalid value: \"b\": not a valid field selector key"
- change: {/spec/volumeMode: x}
  errors: ["spec.volumeMode: Unsupported value: \"x\": supported values: \"Block\", \"Filesystem\""]
- change: {/spec/volumeAttributesClassName: ""}
  errors:
  - "spec.volumeAttributesClassName: Required value: an empty string is disallowed"
  - "spec.csi: Required value: has to be specified when using volumeAttributesClassName"
- change: {/spec/hostPath: null, /spec/quobyte: {registry: '', volume: ''}}
  errors:
  - "spec.quobyte.registry: Required value: must be a host:port pair or multiple pairs separated by commas"
  - "spec.quobyte.volume: Required value"
- change: {/spec/hostPath: null, /spec/quobyte: {registry: a, volume: v}}
  errors:
  - "spec.quobyte.registry: Invalid value: \"a\": must be a host:port pair or multiple pairs separated by commas"
- change: {/spec/hostPath: null, /spec/quobyte: {registry: 'a:1,b:2', volume: v}}
- change: {/spec/hostPath: null, /spec/quobyte: {registry: 'a:1', volume: v, tenant: ttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttt}}
  errors:
  - "spec.quobyte.tenant: Required value: must be a UUID and may not exceed a length of 64 characters"
- change: {/spec/hostPath: null, /spec/flocker: {}}
  errors:
  - "spec.flocker: Required value: one of datasetName and datasetUUID is required"
- change: {/spec/hostPath: null, /spec/flocker: {datasetName: a/b}}
  errors:
  - "spec.flocker.datasetName: Invalid value: \"a/b\": must not contain '/'"
- change: {/spec/hostPath: null, /spec/flocker: {datasetName: a, datasetUUID: b}}
  errors:
  - "spec.flocker: Invalid value: \"resource\": datasetName and datasetUUID can not be specified simultaneously"
- change: {/spec/hostPath: null, /spec/azureFile: {secretName: '', shareName: s}}
  errors:
  - "spec.azureFile.secretName: Required value"
update:
- change: {/spec/capacity/storage: 2Gi}
- change: {/spec/volumeMode: Block}
  errors: ["volumeMode: Invalid value: \"Block\": field is immutable"]
- change: {/spec/hostPath/path: /b}
  errors: ["spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -2,7 +2,7 @@\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n  \"HostPath\": {\n-  \"Path\": \"/a\",\n+  \"Path\": \"/b\",\n   \"Type\": \"\"\n  },\n  \"Glusterfs\": null,\n"]
- change: {/spec/hostPath: null, /spec/cephfs: {monitors: [m]}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -12,7 +9,16 @@\n  \"ISCSI\": null,\n  \"FlexVolume\": null,\n  \"Cinder\": null,\n- \"CephFS\": null,\n+ \"CephFS\": {\n+  \"Monitors\": [\n+   \"m\"\n+  ],\n+  \"Path\": \"\",\n+  \"User\": \"\",\n+  \"SecretFile\": \"\",\n+  \"SecretRef\": null,\n+  \"ReadOnly\": false\n+ },\n  \"FC\": null,\n  \"Flocker\": null,\n  \"AzureFile\": null,\n"
- change: {/spec/hostPath: null, /spec/cinder: {volumeID: v}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,17 +1,19 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n  \"Quobyte\": null,\n  \"ISCSI\": null,\n  \"FlexVolume\": null,\n- \"Cinder\": null,\n+ \"Cinder\": {\n+  \"VolumeID\": \"v\",\n+  \"FSType\": \"\",\n+  \"ReadOnly\": false,\n+  \"SecretRef\": null\n+ },\n  \"CephFS\": null,\n  \"FC\": null,\n  \"Flocker\": null,\n"
- change: {/spec/hostPath: null, /spec/rbd: {monitors: [m], image: i}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,13 +1,21 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n- \"RBD\": null,\n+ \"RBD\": {\n+  \"CephMonitors\": [\n+   \"m\"\n+  ],\n+  \"RBDImage\": \"i\",\n+  \"FSType\": \"\",\n+  \"RBDPool\": \"rbd\",\n+  \"RadosUser\": \"admin\",\n+  \"Keyring\": \"/etc/ceph/keyring\",\n+  \"SecretRef\": null,\n+  \"ReadOnly\": false\n+ },\n  \"Quobyte\": null,\n  \"ISCSI\": null,\n  \"FlexVolume\": null,\n"
- change: {/spec/hostPath: null, /spec/iscsi: {targetPortal: p, iqn: 'iqn.2001-04.com.example:a', lun: 1}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,15 +1,24 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n  \"Quobyte\": null,\n- \"ISCSI\": null,\n+ \"ISCSI\": {\n+  \"TargetPortal\": \"p\",\n+  \"IQN\": \"iqn.2001-04.com.example:a\",\n+  \"Lun\": 1,\n+  \"ISCSIInterface\": \"default\",\n+  \"FSType\": \"\",\n+  \"ReadOnly\": false,\n+  \"Portals\": null,\n+  \"DiscoveryCHAPAuth\": false,\n+  \"SessionCHAPAuth\": false,\n+  \"SecretRef\": null,\n+  \"InitiatorName\": null\n+ },\n  \"FlexVolume\": null,\n  \"Cinder\": null,\n  \"CephFS\": null,\n"
- change: {/spec/hostPath: null, /spec/glusterfs: {endpoints: e, path: p}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,11 +1,13 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n+ \"HostPath\": null,\n+ \"Glusterfs\": {\n+  \"EndpointsName\": \"e\",\n+  \"Path\": \"p\",\n+  \"ReadOnly\": false,\n+  \"EndpointsNamespace\": null\n  },\n- \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n  \"Quobyte\": null,\n"
- change: {/spec/hostPath: null, /spec/flexVolume: {driver: d}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,16 +1,19 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n  \"Quobyte\": null,\n  \"ISCSI\": null,\n- \"FlexVolume\": null,\n+ \"FlexVolume\": {\n+  \"Driver\": \"d\",\n+  \"FSType\": \"\",\n+  \"SecretRef\": null,\n+  \"ReadOnly\": false,\n+  \"Options\": null\n+ },\n  \"Cinder\": null,\n  \"CephFS\": null,\n  \"FC\": null,\n"
- change: {/spec/hostPath: null, /spec/azureDisk: {diskName: d, diskURI: 'https://a.blob.core.windows.net/b'}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -17,7 +14,14 @@\n  \"Flocker\": null,\n  \"AzureFile\": null,\n  \"VsphereVolume\": null,\n- \"AzureDisk\": null,\n+ \"AzureDisk\": {\n+  \"DiskName\": \"d\",\n+  \"DataDiskURI\": \"https://a.blob.core.windows.net/b\",\n+  \"CachingMode\": \"ReadWrite\",\n+  \"FSType\": \"ext4\",\n+  \"ReadOnly\": false,\n+  \"Kind\": \"Shared\"\n+ },\n  \"PhotonPersistentDisk\": null,\n  \"PortworxVolume\": null,\n  \"ScaleIO\": null,\n"
- change: {/spec/hostPath: null, /spec/photonPersistentDisk: {pdID: p}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -18,7 +15,10 @@\n  \"AzureFile\": null,\n  \"VsphereVolume\": null,\n  \"AzureDisk\": null,\n- \"PhotonPersistentDisk\": null,\n+ \"PhotonPersistentDisk\": {\n+  \"PdID\": \"p\",\n+  \"FSType\": \"\"\n+ },\n  \"PortworxVolume\": null,\n  \"ScaleIO\": null,\n  \"Local\": null,\n"
- change: {/spec/hostPath: null, /spec/portworxVolume: {volumeID: v}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -19,7 +16,11 @@\n  \"VsphereVolume\": null,\n  \"AzureDisk\": null,\n  \"PhotonPersistentDisk\": null,\n- \"PortworxVolume\": null,\n+ \"PortworxVolume\": {\n+  \"VolumeID\": \"v\",\n+  \"FSType\": \"\",\n+  \"ReadOnly\": false\n+ },\n  \"ScaleIO\": null,\n  \"Local\": null,\n  \"StorageOS\": null,\n"
- change: {/spec/hostPath: null, /spec/scaleIO: {gateway: g, system: s, volumeName: v, secretRef: {name: nm, namespace: m}}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -20,7 +17,21 @@\n  \"AzureDisk\": null,\n  \"PhotonPersistentDisk\": null,\n  \"PortworxVolume\": null,\n- \"ScaleIO\": null,\n+ \"ScaleIO\": {\n+  \"Gateway\": \"g\",\n+  \"System\": \"s\",\n+  \"SecretRef\": {\n+   \"Name\": \"nm\",\n+   \"Namespace\": \"m\"\n+  },\n+  \"SSLEnabled\": false,\n+  \"ProtectionDomain\": \"\",\n+  \"StoragePool\": \"\",\n+  \"StorageMode\": \"ThinProvisioned\",\n+  \"VolumeName\": \"v\",\n+  \"FSType\": \"xfs\",\n+  \"ReadOnly\": false\n+ },\n  \"Local\": null,\n  \"StorageOS\": null,\n  \"CSI\": null\n"
- change: {/spec/hostPath: null, /spec/storageos: {volumeName: v}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -22,6 +19,12 @@\n  \"PortworxVolume\": null,\n  \"ScaleIO\": null,\n  \"Local\": null,\n- \"StorageOS\": null,\n+ \"StorageOS\": {\n+  \"VolumeName\": \"v\",\n+  \"VolumeNamespace\": \"\",\n+  \"FSType\": \"\",\n+  \"ReadOnly\": false,\n+  \"SecretRef\": null\n+ },\n  \"CSI\": null\n }\n"
- change: {/spec/hostPath: null, /spec/quobyte: {registry: 'a:1', volume: v}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,14 +1,18 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n- \"Quobyte\": null,\n+ \"Quobyte\": {\n+  \"Registry\": \"a:1\",\n+  \"Volume\": \"v\",\n+  \"ReadOnly\": false,\n+  \"User\": \"\",\n+  \"Group\": \"\",\n+  \"Tenant\": \"\"\n+ },\n  \"ISCSI\": null,\n  \"FlexVolume\": null,\n  \"Cinder\": null,\n"
- change: {/spec/hostPath: null, /spec/flocker: {datasetName: a}}
  errors:
  - "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n@@ -1,10 +1,7 @@\n {\n  \"GCEPersistentDisk\": null,\n  \"AWSElasticBlockStore\": null,\n- \"HostPath\": {\n-  \"Path\": \"/a\",\n-  \"Type\": \"\"\n- },\n+ \"HostPath\": null,\n  \"Glusterfs\": null,\n  \"NFS\": null,\n  \"RBD\": null,\n@@ -14,7 +11,10 @@\n  \"Cinder\": null,\n  \"CephFS\": null,\n  \"FC\": null,\n- \"Flocker\": null,\n+ \"Flocker\": {\n+  \"DatasetName\": \"a\",\n+  \"DatasetUUID\": \"\"\n+ },\n  \"AzureFile\": null,\n  \"VsphereVolume\": null,\n  \"AzureDisk\": null,\n"
