resource: volumeattachments.storage.k8s.io
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
rows:
- name: attached
  object: {spec: {attacher: csi.example.com, nodeName: n1, source: {persistentVolumeName: pv}}, status: {attached: true}}
  cells: ["x", "csi.example.com", "pv", "n1", true, "60m"]
- name: of an inline volume, not attached
  object: {spec: {attacher: csi.example.com, nodeName: n1, source: {inlineVolumeSpec: {}}}, status: {attached: false}}
  cells: ["x", "csi.example.com", "", "n1", false, "60m"]
