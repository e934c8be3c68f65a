resource: volumeattributesclasses.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
rows:
- name: plain
  object: {driverName: csi.example.com, parameters: {iops: '1'}}
  cells: ["x", "csi.example.com", "60m"]
