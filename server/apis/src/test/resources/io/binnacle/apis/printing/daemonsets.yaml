resource: daemonsets.apps
apiVersion: apps/v1
kind: DaemonSet
rows:
- name: new
  object: {spec: {selector: {matchLabels: {a: '1'}}, template: {spec: {containers: [{name: c, image: i}]}}}}
  cells: ["x", 0, 0, 0, 0, 0, "<none>", "60m", "c", "i", "a=1"]
- name: on some nodes
  object:
    spec: {selector: {matchLabels: {a: '1'}}, template: {spec: {nodeSelector: {disk: ssd, arch: arm}, containers: [{name: c, image: i}]}}}
    status: {desiredNumberScheduled: 5, currentNumberScheduled: 4, numberReady: 3, updatedNumberScheduled: 2, numberAvailable: 1}
  cells: ["x", 5, 4, 3, 2, 1, "arch=arm,disk=ssd", "60m", "c", "i", "a=1"]
