resource: events.events.k8s.io
apiVersion: events.k8s.io/v1
kind: Event
rows:
- name: of the new sort
  object:
    type: Normal
    reason: Scheduled
    note: assigned
    regarding: {kind: Pod, name: p, fieldPath: f}
    eventTime: '2025-12-31T23:57:00.000000Z'
    reportingController: default-scheduler
    reportingInstance: default-scheduler-1
  cells: ["3m", "Normal", "Scheduled", "pod/p", "f", "default-scheduler, default-scheduler-1", "assigned", "3m", 1, "x"]
- name: a series
  object:
    type: Normal
    reason: Again
    note: again
    regarding: {kind: Node, name: n1}
    eventTime: '2025-12-31T23:50:00.000000Z'
    series: {count: 5, lastObservedTime: '2025-12-31T23:59:30.000000Z'}
    reportingController: c
  cells: ["30s", "Normal", "Again", "node/n1", "", "c", "again", "10m", 5, "x"]
- name: of the old sort
  object:
    type: Warning
    reason: Old
    note: old
    regarding: {kind: Pod, name: p}
    deprecatedSource: {component: kubelet, host: n1}
    deprecatedFirstTimestamp: '2025-12-31T23:00:00Z'
    deprecatedLastTimestamp: '2025-12-31T23:10:00Z'
    deprecatedCount: 3
  cells: ["50m", "Warning", "Old", "pod/p", "", "kubelet, n1", "old", "60m", 3, "x"]
