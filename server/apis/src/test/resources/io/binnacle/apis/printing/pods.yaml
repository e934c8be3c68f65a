resource: pods
apiVersion: v1
kind: Pod
rows:
- name: without a status
  object: {spec: {containers: [{name: a}]}}
  cells: ["x", "0/1", "", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: waits for a node
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}
  cells: ["x", "0/2", "Pending", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: held back by scheduling gates
  object:
    spec: {containers: [{name: a}], schedulingGates: [{name: example.com/g}]}
    status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated}]}
  cells: ["x", "0/1", "SchedulingGated", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: nominated to a node
  object:
    spec: {containers: [{name: a}]}
    status: {phase: Pending, nominatedNodeName: n2}
  cells: ["x", "0/1", "Pending", "0", "60m", "<none>", "<none>", "n2", "<none>"]
- name: creates its container
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Pending
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: ContainerCreating}}}]
  cells: ["x", "0/1", "ContainerCreating", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: cannot pull its image
  object:
    spec: {nodeName: n1, containers: [{name: a}, {name: b}]}
    status:
      phase: Pending
      podIPs: [{ip: 10.0.0.9}, {ip: '2001:db8::9'}]
      containerStatuses:
      - {name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}
      - {name: b, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: ImagePullBackOff}}}
  cells: ["x", "1/2", "ImagePullBackOff", "0", "60m", "10.0.0.9", "n1", "<none>", "<none>"]
- name: the first container that is in trouble names the reason
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Running
      containerStatuses:
      - {name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: ErrImagePull}}}
      - {name: b, ready: false, restartCount: 7, image: '', imageID: '', state: {waiting: {reason: CrashLoopBackOff}}}
  cells: ["x", "0/2", "ErrImagePull", "7", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: waits without a reason
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Pending
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {message: soon}}}]
  cells: ["x", "0/1", "Pending", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: runs and is ready
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Running
      podIPs: [{ip: 10.0.0.1}]
      conditions: [{type: Ready, status: 'True'}]
      containerStatuses: [{name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "1/1", "Running", "0", "60m", "10.0.0.1", "n1", "<none>", "<none>"]
- name: runs and is not ready
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "0/1", "Running", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: ready without running counts as not ready
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {}}]
  cells: ["x", "0/1", "Running", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: restarted without a date
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: true, restartCount: 3, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "1/1", "Running", "3", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: the last of several restarts
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Running
      containerStatuses:
      - name: a
        ready: true
        restartCount: 3
        image: ''
        imageID: ''
        state: {running: {}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T23:50:00Z'}}
      - name: b
        ready: true
        restartCount: 2
        image: ''
        imageID: ''
        state: {running: {}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T22:00:00Z'}}
  cells: ["x", "2/2", "Running", "5 (10m ago)", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: crashes again and again
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses:
      - name: a
        ready: false
        restartCount: 12
        image: ''
        imageID: ''
        state: {waiting: {reason: CrashLoopBackOff}}
        lastState: {terminated: {exitCode: 2, reason: Error, finishedAt: '2025-12-31T23:57:55Z'}}
  cells: ["x", "0/1", "CrashLoopBackOff", "12 (2m5s ago)", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: ended by a signal
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 137, signal: 9}}}]
  cells: ["x", "0/1", "Signal:9", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: ended with a code
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 42}}}]
  cells: ["x", "0/1", "ExitCode:42", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: ended with the code zero and no reason
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0}}}]
  cells: ["x", "0/1", "ExitCode:0", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: ran out of memory
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 137, reason: OOMKilled}}}]
  cells: ["x", "0/1", "OOMKilled", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: completed
  object:
    spec: {containers: [{name: a}]}
    status:
      phase: Succeeded
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}]
  cells: ["x", "0/1", "Completed", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: one completed and one runs in a ready pod
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'True'}]
      containerStatuses:
      - {name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}
      - {name: b, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}
  cells: ["x", "1/2", "Running", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: one completed and one runs in a pod that is not ready
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses:
      - {name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}
      - {name: b, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}
  cells: ["x", "1/2", "NotReady", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: one completed and another failed
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Failed
      containerStatuses:
      - {name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}
      - {name: b, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 1, reason: Error}}}
  cells: ["x", "0/2", "Error", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: evicted
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status: {phase: Failed, reason: Evicted, message: The node was low on resource}
  cells: ["x", "0/1", "Evicted", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: evicted while a container waits
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Failed
      reason: Evicted
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: ContainerCreating}}}]
  cells: ["x", "0/1", "ContainerCreating", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: went with its node
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status: {phase: Running, reason: NodeLost}
  cells: ["x", "0/1", "NodeLost", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: went with its node and is being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {nodeName: n1, containers: [{name: a}]}
    status: {phase: Running, reason: NodeLost}
  cells: ["x", "0/1", "Unknown", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: being deleted
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Running
      containerStatuses: [{name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "1/1", "Terminating", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: being deleted after it succeeded
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {nodeName: n1, containers: [{name: a}]}
    status:
      phase: Succeeded
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}]
  cells: ["x", "0/1", "Completed", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: being deleted after it failed
  object:
    metadata: {deletionTimestamp: '2025-12-31T23:59:00Z'}
    spec: {nodeName: n1, containers: [{name: a}]}
    status: {phase: Failed}
  cells: ["x", "0/1", "Failed", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: of unknown phase
  object:
    spec: {nodeName: n1, containers: [{name: a}]}
    status: {phase: Unknown}
  cells: ["x", "0/1", "Unknown", "0", "60m", "<none>", "n1", "<none>", "<none>"]
- name: passed one of two readiness gates
  object:
    spec: {containers: [{name: a}], readinessGates: [{conditionType: example.com/a}, {conditionType: example.com/b}]}
    status:
      phase: Running
      conditions: [{type: example.com/a, status: 'True'}, {type: example.com/b, status: 'False'}]
  cells: ["x", "0/1", "Running", "0", "60m", "<none>", "<none>", "<none>", "1/2"]
- name: has a readiness gate without a condition
  object:
    spec: {containers: [{name: a}], readinessGates: [{conditionType: example.com/a}]}
    status: {phase: Running}
  cells: ["x", "0/1", "Running", "0", "60m", "<none>", "<none>", "<none>", "0/1"]
- name: initializes the second of three
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}, {name: j}, {name: k}]}
    status:
      phase: Pending
      initContainerStatuses:
      - {name: i, ready: true, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 0, reason: Completed}}}
      - {name: j, ready: false, restartCount: 0, image: '', imageID: '', state: {running: {}}}
      - {name: k, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: PodInitializing}}}
      containerStatuses: [{name: a, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: PodInitializing}}}]
  cells: ["x", "0/1", "Init:1/3", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: an init container failed with a code
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Pending
      initContainerStatuses: [{name: i, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 3}}}]
  cells: ["x", "0/1", "Init:ExitCode:3", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: an init container failed by a signal
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Pending
      initContainerStatuses: [{name: i, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 139, signal: 11}}}]
  cells: ["x", "0/1", "Init:Signal:11", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: an init container failed for a reason
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Failed
      initContainerStatuses: [{name: i, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 1, reason: Error}}}]
  cells: ["x", "0/1", "Init:Error", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: an init container crashes again and again
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Pending
      initContainerStatuses:
      - name: i
        ready: false
        restartCount: 4
        image: ''
        imageID: ''
        state: {waiting: {reason: CrashLoopBackOff}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T23:58:30Z'}}
  cells: ["x", "0/1", "Init:CrashLoopBackOff", "4 (90s ago)", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: restarts of init containers are forgotten once they are done
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Running
      initContainerStatuses:
      - name: i
        ready: true
        restartCount: 4
        image: ''
        imageID: ''
        state: {terminated: {exitCode: 0}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T23:58:30Z'}}
      containerStatuses: [{name: a, ready: true, restartCount: 1, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "1/1", "Running", "1", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: initialized, whatever an init container does
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}]}
    status:
      phase: Running
      conditions: [{type: Initialized, status: 'True'}]
      initContainerStatuses: [{name: i, ready: false, restartCount: 1, image: '', imageID: '', state: {running: {}}}]
      containerStatuses: [{name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "1/1", "Init:0/1", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: a sidecar that has started counts
  object:
    spec: {containers: [{name: a}], initContainers: [{name: s, restartPolicy: Always}]}
    status:
      phase: Running
      initContainerStatuses: [{name: s, started: true, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
      containerStatuses: [{name: a, ready: true, restartCount: 0, image: '', imageID: '', state: {running: {}}}]
  cells: ["x", "2/2", "Running", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: a sidecar that has not started holds the rest
  object:
    spec: {containers: [{name: a}], initContainers: [{name: s, restartPolicy: Always}, {name: i}]}
    status:
      phase: Pending
      initContainerStatuses:
      - {name: s, started: false, ready: false, restartCount: 0, image: '', imageID: '', state: {running: {}}}
      - {name: i, ready: false, restartCount: 0, image: '', imageID: '', state: {waiting: {reason: PodInitializing}}}
  cells: ["x", "0/2", "Init:0/2", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: restarts of a sidecar count with their age
  object:
    spec: {containers: [{name: a}], initContainers: [{name: i}, {name: s, restartPolicy: Always}]}
    status:
      phase: Running
      initContainerStatuses:
      - name: i
        ready: true
        restartCount: 9
        image: ''
        imageID: ''
        state: {terminated: {exitCode: 0}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T23:59:50Z'}}
      - name: s
        started: true
        ready: false
        restartCount: 2
        image: ''
        imageID: ''
        state: {running: {}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T21:00:00Z'}}
      containerStatuses:
      - name: a
        ready: true
        restartCount: 1
        image: ''
        imageID: ''
        state: {running: {}}
        lastState: {terminated: {exitCode: 1, finishedAt: '2025-12-31T20:00:00Z'}}
  cells: ["x", "1/2", "Running", "3 (3h ago)", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: a sidecar that ended badly before it started
  object:
    spec: {containers: [{name: a}], initContainers: [{name: s, restartPolicy: Always}]}
    status:
      phase: Pending
      initContainerStatuses: [{name: s, started: false, ready: false, restartCount: 0, image: '', imageID: '', state: {terminated: {exitCode: 1, reason: Error}}}]
  cells: ["x", "0/2", "Init:Error", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
- name: never created, by the clock
  object:
    metadata: {creationTimestamp: null}
    spec: {containers: [{name: a}]}
    status: {phase: Pending}
  cells: ["x", "0/1", "Pending", "0", "<unknown>", "<none>", "<none>", "<none>", "<none>"]
- name: older than a year
  object:
    metadata: {creationTimestamp: '2023-10-01T00:00:00Z'}
    spec: {containers: [{name: a}]}
    status: {phase: Running}
  cells: ["x", "0/1", "Running", "0", "2y93d", "<none>", "<none>", "<none>", "<none>"]
- name: completed in 1.34, although a later container failed
  kubernetes: "1.34"
  object:
    spec: {containers: [{name: a}, {name: b}]}
    status:
      phase: Failed
      containerStatuses:
      - {name: a, state: {terminated: {reason: Completed, exitCode: 0}}}
      - {name: b, state: {terminated: {reason: Error, exitCode: 1}}}
  cells: ["x", "0/2", "Completed", "0", "60m", "<none>", "<none>", "<none>", "<none>"]
