resource: nodes
apiVersion: v1
kind: Node
rows:
- name: never heard of
  object: {}
  cells: ["x", "Unknown", "<none>", "60m", "", "<none>", "<none>", "<unknown>", "<unknown>", "<unknown>"]
- name: ready, in full
  object:
    metadata: {labels: {node-role.kubernetes.io/control-plane: '', node-role.kubernetes.io/worker: 'true', kubernetes.io/role: master}}
    status:
      conditions: [{type: MemoryPressure, status: 'False'}, {type: Ready, status: 'True'}]
      addresses:
      - {type: Hostname, address: n1}
      - {type: InternalIP, address: 10.1.0.1}
      - {type: InternalIP, address: 10.1.0.2}
      - {type: ExternalIP, address: 203.0.113.5}
      nodeInfo:
        kubeletVersion: v1.36.3
        osImage: Debian GNU/Linux 13
        kernelVersion: 6.12.0
        containerRuntimeVersion: containerd://2.2.0
        architecture: amd64
  cells: ["x", "Ready", "control-plane,master,worker", "60m", "v1.36.3", "10.1.0.1", "203.0.113.5", "Debian GNU/Linux 13", "6.12.0 (amd64)", "containerd://2.2.0"]
- name: not ready and drained
  object:
    spec: {unschedulable: true}
    status: {conditions: [{type: Ready, status: 'False'}], nodeInfo: {kubeletVersion: v1.35.0, architecture: arm64}}
  cells: ["x", "NotReady,SchedulingDisabled", "<none>", "60m", "v1.35.0", "<none>", "<none>", "<unknown>", "<unknown> (arm64)", "<unknown>"]
- name: of unknown readiness
  object:
    status: {conditions: [{type: Ready, status: Unknown}], nodeInfo: {kernelVersion: 6.1.0}}
  cells: ["x", "NotReady", "<none>", "60m", "", "<none>", "<none>", "<unknown>", "6.1.0", "<unknown>"]
- name: without conditions and drained
  object: {spec: {unschedulable: true}}
  cells: ["x", "Unknown,SchedulingDisabled", "<none>", "60m", "", "<none>", "<none>", "<unknown>", "<unknown>", "<unknown>"]
- name: roles without a name do not count
  object: {metadata: {labels: {node-role.kubernetes.io/: '', kubernetes.io/role: ''}}}
  cells: ["x", "Unknown", "<none>", "60m", "", "<none>", "<none>", "<unknown>", "<unknown>", "<unknown>"]
- name: without the architecture in 1.35
  kubernetes: "1.35"
  object: {status: {nodeInfo: {kernelVersion: 6.1.0, architecture: arm64}}}
  cells: ["x", "Unknown", "<none>", "60m", "", "<none>", "<none>", "<unknown>", "6.1.0", "<unknown>"]
