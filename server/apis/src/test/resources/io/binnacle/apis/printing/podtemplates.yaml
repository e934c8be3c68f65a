resource: podtemplates
apiVersion: v1
kind: PodTemplate
rows:
- name: plain
  object: {template: {metadata: {labels: {b: '2', a: '1'}}, spec: {containers: [{name: c, image: i}, {name: d, image: j}]}}}
  cells: ["x", "c,d", "i,j", "a=1,b=2"]
- name: without labels
  object: {template: {spec: {containers: [{name: c, image: i}]}}}
  cells: ["x", "c", "i", "<none>"]
