resource: events
apiVersion: v1
kind: Event
rows:
- name: of the old sort
  object:
    type: Warning
    reason: BackOff
    message: "  Back-off restarting failed container\n"
    involvedObject: {kind: Pod, namespace: d, name: p, fieldPath: 'spec.containers{a}'}
    source: {component: kubelet, host: n1}
    firstTimestamp: '2025-12-31T23:00:00Z'
    lastTimestamp: '2025-12-31T23:59:00Z'
    count: 14
  cells: ["60s", "Warning", "BackOff", "pod/p", "spec.containers{a}", "kubelet, n1", "Back-off restarting failed container", "60m", 14, "x"]
- name: of the old sort, counted never
  object:
    type: Normal
    reason: Pulled
    message: pulled
    involvedObject: {kind: Pod, name: p}
    source: {component: kubelet}
    firstTimestamp: '2025-12-31T23:58:00Z'
  cells: ["2m", "Normal", "Pulled", "pod/p", "", "kubelet", "pulled", "2m", 1, "x"]
- name: of the new sort
  object:
    type: Normal
    reason: Scheduled
    message: assigned
    involvedObject: {kind: Pod, name: p}
    eventTime: '2025-12-31T23:57:00.000000Z'
    reportingComponent: default-scheduler
    reportingInstance: default-scheduler-1
  cells: ["3m", "Normal", "Scheduled", "pod/p", "", "default-scheduler, default-scheduler-1", "assigned", "3m", 1, "x"]
- name: a series
  object:
    type: Normal
    reason: Again
    message: again
    involvedObject: {kind: Node, name: n1}
    eventTime: '2025-12-31T23:50:00.000000Z'
    series: {count: 5, lastObservedTime: '2025-12-31T23:59:30.000000Z'}
    reportingComponent: c
  cells: ["30s", "Normal", "Again", "node/n1", "", "c", "again", "10m", 5, "x"]
- name: about a kind only
  object: {type: Normal, reason: R, message: m, involvedObject: {kind: Cluster}}
  cells: ["<unknown>", "Normal", "R", "cluster", "", "", "m", "<unknown>", 1, "x"]
- name: the source outweighs the reporter
  object: {type: Normal, reason: R, message: m, involvedObject: {kind: Pod, name: p}, source: {component: a}, reportingComponent: b, reportingInstance: i}
  cells: ["<unknown>", "Normal", "R", "pod/p", "", "a, i", "m", "<unknown>", 1, "x"]
