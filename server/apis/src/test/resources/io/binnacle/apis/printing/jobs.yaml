resource: jobs.batch
apiVersion: batch/v1
kind: Job
rows:
- name: not yet started
  object:
    spec: {completions: 1, parallelism: 1, selector: {matchLabels: {batch.kubernetes.io/controller-uid: u}}, template: {spec: {containers: [{name: c, image: 'busybox:1'}]}}}
  cells: ["x", "Running", "0/1", "", "60m", "c", "busybox:1", "batch.kubernetes.io/controller-uid=u"]
- name: runs
  object:
    spec: {completions: 3, parallelism: 2, template: {spec: {containers: [{name: c, image: i}, {name: d, image: j}]}}}
    status: {startTime: '2025-12-31T23:58:20Z', active: 2, succeeded: 1}
  cells: ["x", "Running", "1/3", "100s", "60m", "c,d", "i,j", "<none>"]
- name: without completions
  object:
    spec: {parallelism: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {startTime: '2025-12-31T23:58:20Z'}
  cells: ["x", "Running", "0/1", "100s", "60m", "c", "i", "<none>"]
- name: a queue of workers
  object:
    spec: {parallelism: 5, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {startTime: '2025-12-31T22:00:00Z', succeeded: 2}
  cells: ["x", "Running", "2/1 of 5", "120m", "60m", "c", "i", "<none>"]
- name: complete
  object:
    spec: {completions: 1, parallelism: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status:
      startTime: '2025-12-31T23:30:00Z'
      completionTime: '2025-12-31T23:33:20Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]
  cells: ["x", "Complete", "1/1", "3m20s", "60m", "c", "i", "<none>"]
- name: failed
  object:
    spec: {completions: 1, parallelism: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {startTime: '2025-12-31T23:30:00Z', conditions: [{type: FailureTarget, status: 'True'}, {type: Failed, status: 'True'}]}
  cells: ["x", "Failed", "0/1", "30m", "60m", "c", "i", "<none>"]
- name: suspended
  object:
    spec: {completions: 1, suspend: true, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: Suspended, status: 'True'}]}
  cells: ["x", "Suspended", "0/1", "", "60m", "c", "i", "<none>"]
- name: resumed
  object:
    spec: {completions: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: Suspended, status: 'False'}]}
  cells: ["x", "Running", "0/1", "", "60m", "c", "i", "<none>"]
- name: about to fail
  object:
    spec: {completions: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: FailureTarget, status: 'True'}]}
  cells: ["x", "FailureTarget", "0/1", "", "60m", "c", "i", "<none>"]
- name: about to complete
  object:
    spec: {completions: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: SuccessCriteriaMet, status: 'True'}]}
  cells: ["x", "SuccessCriteriaMet", "0/1", "", "60m", "c", "i", "<none>"]
- name: being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {completions: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: Suspended, status: 'True'}]}
  cells: ["x", "Terminating", "0/1", "", "60m", "c", "i", "<none>"]
- name: completed and being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {completions: 1, template: {spec: {containers: [{name: c, image: i}]}}}
    status: {conditions: [{type: Complete, status: 'True'}]}
  cells: ["x", "Complete", "0/1", "", "60m", "c", "i", "<none>"]
