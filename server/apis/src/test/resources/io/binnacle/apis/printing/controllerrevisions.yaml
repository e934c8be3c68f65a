resource: controllerrevisions.apps
apiVersion: apps/v1
kind: ControllerRevision
rows:
- name: of nobody
  object: {revision: 1}
  cells: ["x", "<none>", 1, "60m"]
- name: of a daemon set
  object: {metadata: {ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: u, controller: true}]}, revision: 7}
  cells: ["x", "daemonset.apps/d", 7, "60m"]
- name: of a kind of the core
  object: {metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: d, uid: u, controller: true}]}, revision: 2}
  cells: ["x", "pod/d", 2, "60m"]
- name: of an owner that does not control it
  object: {metadata: {ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: u}]}, revision: 3}
  cells: ["x", "<none>", 3, "60m"]
