source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default}
  spec: {containers: [{name: c, image: "nginx:1"}], volumes: [{name: v}]}
created:
- {sent: {}, comes: {/spec/volumes/0: {name: v, emptyDir: {}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/emptyDir: {medium: Memory, sizeLimit: 1024Mi}}, comes: {/spec/volumes/0/emptyDir: {medium: Memory, sizeLimit: 1Gi}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/secret: {secretName: s}}, comes: {/spec/volumes/0: {name: v, secret: {secretName: s, defaultMode: 420}}}, source: SetDefaults_SecretVolumeSource}
- {sent: {/spec/volumes/0/secret: {secretName: s, defaultMode: 0}}, comes: {/spec/volumes/0/secret/defaultMode: 0}, source: SetDefaults_SecretVolumeSource}
- {sent: {/spec/volumes/0/secret: {secretName: s, items: [{key: k, path: p}]}}, comes: {/spec/volumes/0/secret/items: [{key: k, path: p}], /spec/volumes/0/secret/optional: null}, source: SetDefaults_SecretVolumeSource}
- {sent: {/spec/volumes/0/configMap: {name: s}}, comes: {/spec/volumes/0: {name: v, configMap: {name: s, defaultMode: 420}}}, source: SetDefaults_ConfigMapVolumeSource}
- {sent: {/spec/volumes/0/configMap: {name: s, defaultMode: 256}}, comes: {/spec/volumes/0/configMap/defaultMode: 256}, source: SetDefaults_ConfigMapVolumeSource}
- {sent: {/spec/volumes/0/downwardAPI: {items: [{path: p, fieldRef: {fieldPath: metadata.name}}]}}, comes: {/spec/volumes/0/downwardAPI: {defaultMode: 420, items: [{path: p, fieldRef: {apiVersion: v1, fieldPath: metadata.name}}]}}, source: SetDefaults_DownwardAPIVolumeSource}
- {sent: {/spec/volumes/0/downwardAPI: {items: [{path: p, resourceFieldRef: {containerName: c, resource: limits.cpu}}]}}, comes: {/spec/volumes/0/downwardAPI/items/0/resourceFieldRef: {containerName: c, resource: limits.cpu, divisor: "0"}}, source: the Go type}
- {sent: {/spec/volumes/0/projected: {sources: [{secret: {name: s}}]}}, comes: {/spec/volumes/0/projected: {defaultMode: 420, sources: [{secret: {name: s}}]}}, source: SetDefaults_ProjectedVolumeSource}
- {sent: {/spec/volumes/0/projected: {defaultMode: 1, sources: [{configMap: {name: s}}]}}, comes: {/spec/volumes/0/projected: {defaultMode: 1, sources: [{configMap: {name: s}}]}}, source: SetDefaults_ProjectedVolumeSource}
- {sent: {/spec/volumes/0/projected: {}}, comes: {/spec/volumes/0/projected: {defaultMode: 420, sources: null}}, source: SetDefaults_ProjectedVolumeSource}
- {sent: {/spec/volumes/0/projected: {sources: [{serviceAccountToken: {path: p}}]}}, comes: {/spec/volumes/0/projected/sources/0/serviceAccountToken: {path: p, expirationSeconds: 3600}}, source: SetDefaults_ServiceAccountTokenProjection}
- {sent: {/spec/volumes/0/projected: {sources: [{serviceAccountToken: {path: p, expirationSeconds: 600}}]}}, comes: {/spec/volumes/0/projected/sources/0/serviceAccountToken/expirationSeconds: 600}, source: SetDefaults_ServiceAccountTokenProjection}
- {sent: {/spec/volumes/0/projected: {sources: [{downwardAPI: {items: [{path: p, fieldRef: {fieldPath: metadata.name}}]}}]}}, comes: {/spec/volumes/0/projected/sources/0/downwardAPI: {items: [{path: p, fieldRef: {apiVersion: v1, fieldPath: metadata.name}}]}}, source: SetDefaults_ObjectFieldSelector}
- {sent: {/spec/volumes/0/projected: {sources: [{clusterTrustBundle: {path: p, name: b}}]}}, comes: {/spec/volumes/0/projected/sources/0: {}}, source: pkg/api/pod dropDisabledClusterTrustBundleProjection}
- {sent: {/spec/volumes/0/projected: {sources: [{podCertificate: {signerName: a/b, keyType: ED25519}}]}}, comes: {/spec/volumes/0/projected/sources/0: {}}, source: pkg/api/pod dropDisabledPodCertificateProjection}
- {sent: {/spec/volumes/0/hostPath: {path: /p}}, comes: {/spec/volumes/0: {name: v, hostPath: {path: /p, type: ""}}}, source: SetDefaults_HostPathVolumeSource}
- {sent: {/spec/volumes/0/hostPath: {path: /p, type: Directory}}, comes: {/spec/volumes/0/hostPath/type: Directory}, source: SetDefaults_HostPathVolumeSource}
- {sent: {/spec/volumes/0/iscsi: {targetPortal: a, iqn: b, lun: 0}}, comes: {/spec/volumes/0/iscsi: {targetPortal: a, iqn: b, lun: 0, iscsiInterface: default}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/iscsi: {targetPortal: a, iqn: b, lun: 0, iscsiInterface: i}}, comes: {/spec/volumes/0/iscsi/iscsiInterface: i}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/rbd: {monitors: [m], image: i}}, comes: {/spec/volumes/0/rbd: {monitors: [m], image: i, pool: rbd, user: admin, keyring: /etc/ceph/keyring}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/rbd: {monitors: [m], image: i, pool: p, user: u, keyring: k}}, comes: {/spec/volumes/0/rbd: {monitors: [m], image: i, pool: p, user: u, keyring: k}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/azureDisk: {diskName: d, diskURI: u}}, comes: {/spec/volumes/0/azureDisk: {diskName: d, diskURI: u, cachingMode: ReadWrite, fsType: ext4, readOnly: false, kind: Shared}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/azureDisk: {diskName: d, diskURI: u, cachingMode: None, fsType: xfs, readOnly: true, kind: Managed}}, comes: {/spec/volumes/0/azureDisk: {diskName: d, diskURI: u, cachingMode: None, fsType: xfs, readOnly: true, kind: Managed}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/azureDisk: {diskName: d, diskURI: u, fsType: ""}}, comes: {/spec/volumes/0/azureDisk/fsType: ""}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/scaleIO: {gateway: g, system: s, secretRef: {name: t}}}, comes: {/spec/volumes/0/scaleIO: {gateway: g, system: s, secretRef: {name: t}, storageMode: ThinProvisioned, fsType: xfs}}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/scaleIO: {gateway: g, system: s, secretRef: {name: t}, storageMode: ThickProvisioned, fsType: ext4}}, comes: {/spec/volumes/0/scaleIO/storageMode: ThickProvisioned, /spec/volumes/0/scaleIO/fsType: ext4}, source: zz_generated.defaults.go}
- {sent: {/spec/volumes/0/image: {reference: nginx}}, comes: {/spec/volumes/0/image: {reference: nginx, pullPolicy: Always}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/image: {reference: "nginx:1"}}, comes: {/spec/volumes/0/image/pullPolicy: IfNotPresent}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/image: {reference: nginx, pullPolicy: Never}}, comes: {/spec/volumes/0/image/pullPolicy: Never}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/image: {reference: "nginx@sha256:e4f0474a75c510f40b37b6b7dc2516241ffa8bde5a442bde3d372c9519c84d90"}}, comes: {/spec/volumes/0/image/pullPolicy: IfNotPresent}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/image: {}}, comes: {/spec/volumes/0/image: {pullPolicy: IfNotPresent}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce]}}}}, comes: {/spec/volumes/0/ephemeral/volumeClaimTemplate: {metadata: {}, spec: {accessModes: [ReadWriteOnce], resources: {}, volumeMode: Filesystem}}}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/volumes/0/ephemeral: {volumeClaimTemplate: {spec: {volumeMode: Block}}}}, comes: {/spec/volumes/0/ephemeral/volumeClaimTemplate/spec/volumeMode: Block}, source: SetDefaults_PersistentVolumeClaimSpec}
- {sent: {/spec/volumes/0/ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1u}}}}}}, comes: {/spec/volumes/0/ephemeral/volumeClaimTemplate/spec/resources/requests/storage: 1m}, source: SetDefaults_ResourceList}
- {sent: {/spec/volumes/0/ephemeral: {}}, comes: {/spec/volumes/0: {name: v, ephemeral: {}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/nfs: {server: s, path: p}}, comes: {/spec/volumes/0: {name: v, nfs: {server: s, path: p}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/persistentVolumeClaim: {claimName: c}}, comes: {/spec/volumes/0: {name: v, persistentVolumeClaim: {claimName: c}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/csi: {driver: d}}, comes: {/spec/volumes/0: {name: v, csi: {driver: d}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/gitRepo: {repository: r}}, comes: {/spec/volumes/0: {name: v, gitRepo: {repository: r}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/awsElasticBlockStore: {volumeID: i}}, comes: {/spec/volumes/0: {name: v, awsElasticBlockStore: {volumeID: i}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/azureFile: {secretName: s, shareName: h}}, comes: {/spec/volumes/0: {name: v, azureFile: {secretName: s, shareName: h}}}, source: SetDefaults_Volume}
- {sent: {/spec/volumes/0/cephfs: {monitors: [m]}}, comes: {/spec/volumes/0: {name: v, cephfs: {monitors: [m]}}}, source: SetDefaults_Volume}
