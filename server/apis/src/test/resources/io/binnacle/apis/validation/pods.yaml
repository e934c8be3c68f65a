# What kube-apiserver 1.36 says of pods: ValidatePodCreate, ValidatePodUpdate and ValidatePodSpec
# with all that they call in pkg/apis/core/validation. Each row changes the base object; from makes
# another base.
base:
  apiVersion: v1
  kind: Pod
  metadata: {name: x, namespace: default}
  spec:
    containers:
    - name: c
      image: nginx
      ports: [{containerPort: 80}]
      env: [{name: A, value: b}]
      livenessProbe: {httpGet: {path: /, port: 80}}
      resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: "1"}}
      volumeMounts: [{name: v, mountPath: /v}]
    initContainers: [{name: i, image: "busybox:1"}]
    volumes:
    - {name: v, configMap: {name: x}}
    - {name: e, emptyDir: {}}
create:
- change: {/spec/schedulingGroup: {}}
  kubernetes: "1.37"
  gates: {GenericWorkload: true}
  errors: ["spec.schedulingGroup.podGroupName: Invalid value: null: must specify one of: `podGroupName`"]
- change: {}
- change: {/spec/containers: null}
  errors:
  - "spec.containers: Required value"
- change: {/spec/containers/0/name: Bad_Name}
  errors:
  - "spec.containers[0].name: Invalid value: \"Bad_Name\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/containers/0/name: ''}
  errors:
  - "spec.containers[0].name: Required value"
- change: {/spec/containers/0/image: ''}
  errors:
  - "spec.containers[0].image: Required value"
- change: {/spec/containers/0/image: ' x'}
  errors:
  - "spec.containers[0].image: Invalid value: \" x\": must not have leading or trailing whitespace"
- change: {/spec/containers/1: {name: c, image: b}}
  errors:
  - "spec.containers[1].name: Duplicate value: \"c\""
- change: {/spec/containers/0/ports/0/containerPort: 70000}
  errors:
  - "spec.containers[0].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive"
- change: {/spec/containers/0/ports/0/containerPort: 0}
  errors:
  - "spec.containers[0].ports[0].containerPort: Required value"
- change: {/spec/containers/0/ports/0/hostPort: -1}
  errors:
  - "spec.containers[0].ports[0].hostPort: Invalid value: -1: must be between 1 and 65535, inclusive"
- change: {/spec/containers/0/ports/0/protocol: ICMP}
  errors:
  - "spec.containers[0].ports[0].protocol: Unsupported value: \"ICMP\": supported values: \"SCTP\", \"TCP\", \"UDP\""
- change: {/spec/containers/0/ports/1: {containerPort: 81, name: way-too-long-port-name}}
  errors:
  - "spec.containers[0].ports[1].name: Invalid value: \"way-too-long-port-name\": must be no more than 15 characters"
- change: {/spec/containers/0/ports/0/name: A--}
  errors:
  - "spec.containers[0].ports[0].name: Invalid value: \"A--\": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)"
  - "spec.containers[0].ports[0].name: Invalid value: \"A--\": must contain at least one letter (a-z)"
  - "spec.containers[0].ports[0].name: Invalid value: \"A--\": must not contain consecutive hyphens"
  - "spec.containers[0].ports[0].name: Invalid value: \"A--\": must not begin or end with a hyphen"
- change: {/spec/containers/0/ports/0/name: '80'}
  errors:
  - "spec.containers[0].ports[0].name: Invalid value: \"80\": must contain at least one letter (a-z)"
- change: {/spec/containers/0/ports: [{containerPort: 80, name: a}, {containerPort: 81, name: a}]}
  errors:
  - "spec.containers[0].ports[1].name: Duplicate value: \"a\""
- change: {/spec/containers/0/ports: [{containerPort: 80, hostPort: 8080}, {containerPort: 81, hostPort: 8080}]}
  errors:
  - "spec.containers[0].ports[1].hostPort: Duplicate value: \"TCP//8080\""
- change: {/spec/containers/0/env/1: {name: ''}}
  errors:
  - "spec.containers[0].env[1].name: Required value"
- change: {/spec/containers/0/env/1: {name: a=b, value: x}}
  errors:
  - "spec.containers[0].env[1].name: Invalid value: \"a=b\": a valid environment variable name must consist only of printable ASCII characters other than '='"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {}}}
  errors:
  - "spec.containers[0].env[1].valueFrom: Invalid value: \"\": must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`"
- change: {/spec/containers/0/env/1: {name: B, value: x, valueFrom: {fieldRef: {fieldPath: metadata.name}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom: Invalid value: \"\": may not be specified when `value` is not empty"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}, secretKeyRef: {name: s, key: k}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom: Invalid value: \"\": may not have more than one field specified at a time"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: spec.nope}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef.fieldPath: Invalid value: \"spec.nope\": error converting fieldPath: field label not supported: spec.nope"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: status.phase}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef.fieldPath: Unsupported value: \"status.phase\": supported values: \"metadata.name\", \"metadata.namespace\", \"metadata.uid\", \"spec.nodeName\", \"spec.serviceAccountName\", \"status.hostIP\", \"status.hostIPs\", \"status.podIP\", \"status.podIPs\""
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: 'metadata.labels[''a b'']'}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: 'metadata.labels[''a'']'}}}}
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: 'spec.nodeName[''a'']'}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef.fieldPath: Invalid value: \"spec.nodeName['a']\": error converting fieldPath: field label does not support subscript: spec.nodeName['a']"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: '', apiVersion: v1}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef.fieldPath: Required value"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name, apiVersion: v2}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fieldRef.fieldPath: Invalid value: \"metadata.name\": error converting fieldPath: unsupported pod version: v2"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {resourceFieldRef: {resource: limits.gpu}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.resourceFieldRef.resource: Unsupported value: \"limits.gpu\": supported values: \"limits.cpu\", \"limits.ephemeral-storage\", \"limits.memory\", \"requests.cpu\", \"requests.ephemeral-storage\", \"requests.memory\""
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {resourceFieldRef: {resource: limits.hugepages-2Mi}}}}
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: '2'}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.resourceFieldRef.divisor: Invalid value: \"limits.cpu\": only divisor's values 1m and 1 are supported with the cpu resource"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 3Mi}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.resourceFieldRef.divisor: Invalid value: \"limits.memory\": only divisor's values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei are supported with the memory resource"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {configMapKeyRef: {name: B_, key: a b}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.configMapKeyRef.name: Invalid value: \"B_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.containers[0].env[1].valueFrom.configMapKeyRef.key: Invalid value: \"a b\": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {secretKeyRef: {name: b, key: ..}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.secretKeyRef.key: Invalid value: \"..\": must not be '..'"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {secretKeyRef: {name: b, key: ''}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.secretKeyRef.key: Required value"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fileKeyRef: {volumeName: e, path: p, key: k}}}}
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fileKeyRef: {volumeName: v, path: ../p, key: k}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fileKeyRef.path: Invalid value: \"../p\": must not contain '..'"
  - "spec.containers[0].env[1].valueFrom.fileKeyRef.volumeName: Invalid value: \"v\": referenced volume must be of type emptyDir"
- change: {/spec/containers/0/env/1: {name: B, valueFrom: {fileKeyRef: {volumeName: q, path: p, key: a=}}}}
  errors:
  - "spec.containers[0].env[1].valueFrom.fileKeyRef.key: Invalid value: \"a=\": a valid environment variable name must consist only of printable ASCII characters other than '='"
  - "spec.containers[0].env[1].valueFrom.fileKeyRef.volumeName: Not found: \"q\""
- change: {/spec/containers/0/envFrom: [{}]}
  errors:
  - "spec.containers[0].envFrom: Invalid value: \"\": must specify one of: `configMapRef` or `secretRef`"
- change: {/spec/containers/0/envFrom: [{prefix: a=, configMapRef: {name: ''}}]}
  errors:
  - "spec.containers[0].envFrom[0].prefix: Invalid value: \"a=\": a valid environment variable name must consist only of printable ASCII characters other than '='"
  - "spec.containers[0].envFrom[0].configMapRef.name: Required value"
- change: {/spec/containers/0/envFrom: [{configMapRef: {name: a}, secretRef: {name: b}}]}
  errors:
  - "spec.containers[0].envFrom: Invalid value: \"\": may not have more than one field specified at a time"
- change: {/spec/containers/0/volumeMounts/0/name: nope}
  errors:
  - "spec.containers[0].volumeMounts[0].name: Not found: \"nope\""
- change: {/spec/containers/0/volumeMounts/0/name: ''}
  errors:
  - "spec.containers[0].volumeMounts[0].name: Required value"
  - "spec.containers[0].volumeMounts[0].name: Not found: \"\""
- change: {/spec/containers/0/volumeMounts/0/mountPath: ''}
  errors:
  - "spec.containers[0].volumeMounts[0].mountPath: Required value"
- change: {/spec/containers/0/volumeMounts/1: {name: e, mountPath: /v}}
  errors:
  - "spec.containers[0].volumeMounts[1].mountPath: Invalid value: \"/v\": must be unique"
- change: {/spec/containers/0/volumeMounts/0/subPath: /a}
  errors:
  - "spec.containers[0].volumeMounts.subPath: Invalid value: \"/a\": must be a relative path"
- change: {/spec/containers/0/volumeMounts/0/subPath: a/../b}
  errors:
  - "spec.containers[0].volumeMounts.subPath: Invalid value: \"a/../b\": must not contain '..'"
- change: {/spec/containers/0/volumeMounts/0/subPath: a, /spec/containers/0/volumeMounts/0/subPathExpr: b}
  errors:
  - "spec.containers[0].volumeMounts[0].subPathExpr: Invalid value: \"b\": subPathExpr and subPath are mutually exclusive"
- change: {/spec/containers/0/volumeMounts/0/mountPropagation: Both}
  errors:
  - "spec.containers[0].volumeMounts.mountPropagation: Unsupported value: \"Both\": supported values: \"Bidirectional\", \"HostToContainer\", \"None\""
- change: {/spec/containers/0/volumeMounts/0/mountPropagation: Bidirectional}
  errors:
  - "spec.containers[0].volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only to privileged containers"
- change: {/spec/containers/0/volumeMounts/0/mountPropagation: Bidirectional, /spec/containers/0/securityContext: {privileged: true}}
- change: {/spec/containers/0/volumeMounts/0/recursiveReadOnly: Enabled}
  errors:
  - "spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true"
- change: {/spec/containers/0/volumeMounts/0/recursiveReadOnly: Sometimes}
  errors:
  - "spec.containers[0].volumeMounts.recursiveReadOnly: Unsupported value: \"Sometimes\": supported values: \"Disabled\", \"Enabled\", \"IfPossible\""
- change: {/spec/containers/0/volumeMounts/0/recursiveReadOnly: IfPossible, /spec/containers/0/volumeMounts/0/readOnly: true}
- change: {/spec/containers/0/volumeDevices: [{name: v, devicePath: /v}]}
  errors:
  - "spec.containers[0].volumeMounts[0].name: Invalid value: \"v\": must not already exist in volumeDevices"
  - "spec.containers[0].volumeMounts[0].mountPath: Invalid value: \"/v\": must not already exist as a path in volumeDevices"
  - "spec.containers[0].volumeDevices[0].name: Invalid value: \"v\": can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
  - "spec.containers[0].volumeDevices[0].name: Invalid value: \"v\": must not already exist in volumeMounts"
  - "spec.containers[0].volumeDevices[0].devicePath: Invalid value: \"/v\": must not already exist as a path in volumeMounts"
- change: {/spec/containers/0/volumeDevices: [{name: q, devicePath: /d/../e}]}
  errors:
  - "spec.containers[0].volumeDevices[0].name: Not found: \"q\""
  - "spec.containers[0].volumeDevices[0].devicePath: Invalid value: \"/d/../e\": can not contain backsteps ('..')"
- change: {/spec/containers/0/volumeDevices: [{name: e, devicePath: ''}]}
  errors:
  - "spec.containers[0].volumeDevices[0].name: Invalid value: \"e\": can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
  - "spec.containers[0].volumeDevices[0].devicePath: Required value"
- change: {/spec/volumes/2: {name: p, persistentVolumeClaim: {claimName: c}}, /spec/containers/0/volumeDevices: [{name: p, devicePath: /a}, {name: p, devicePath: /a}]}
  errors:
  - "spec.containers[0].volumeDevices[1].name: Invalid value: \"p\": must be unique"
  - "spec.containers[0].volumeDevices[1].devicePath: Invalid value: \"/a\": must be unique"
- change: {/spec/containers/0/imagePullPolicy: Sometimes}
  errors:
  - "spec.containers[0].imagePullPolicy: Unsupported value: \"Sometimes\": supported values: \"Always\", \"IfNotPresent\", \"Never\""
- change: {/spec/containers/0/terminationMessagePolicy: Nowhere}
  errors:
  - "spec.containers[0].terminationMessagePolicy: Unsupported value: \"Nowhere\": supported values: \"File\", \"FallbackToLogsOnError\""
- change: {/spec/containers/0/resources/limits/cpu: 50m}
  errors:
  - "spec.containers[0].resources.requests: Invalid value: \"100m\": must be less than or equal to cpu limit of 50m"
- change: {/spec/containers/0/resources/requests/nope: '1'}
  errors:
  - "spec.containers[0].resources.requests[nope]: Invalid value: \"nope\": must be a standard resource type or fully qualified"
  - "spec.containers[0].resources.requests[nope]: Invalid value: \"nope\": must be a standard resource for containers"
- change: {/spec/containers/0/resources/requests/memory: '-1'}
  errors:
  - "spec.containers[0].resources.requests[memory]: Invalid value: \"-1\": must be greater than or equal to 0"
- change: {/spec/containers/0/resources/limits/pods: '1'}
  errors:
  - "spec.containers[0].resources.limits[pods]: Invalid value: \"pods\": must be a standard resource for containers"
  - "spec.containers[0].resources.requests[pods]: Invalid value: \"pods\": must be a standard resource for containers"
- change: {/spec/containers/0/resources/requests/example.com~1gpu: '1'}
  errors:
  - "spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources"
- change: {/spec/containers/0/resources/limits/example.com~1gpu: '1'}
- change: {/spec/containers/0/resources/limits/example.com~1gpu: 1500m}
  errors:
  - "spec.containers[0].resources.limits[example.com/gpu]: Invalid value: \"1500m\": must be an integer"
  - "spec.containers[0].resources.requests[example.com/gpu]: Invalid value: \"1500m\": must be an integer"
- change: {/spec/containers/0/resources/limits/example.com~1gpu: '2', /spec/containers/0/resources/requests/example.com~1gpu: '1'}
  errors:
  - "spec.containers[0].resources.requests: Invalid value: \"1\": must be equal to example.com/gpu limit of 2"
- change: {/spec/containers/0/resources/limits/hugepages-2Mi: 2Mi}
- change: {/spec/containers/0/resources/limits/hugepages-2Mi: 3Mi}
  errors:
  - "spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: \"3Mi\": 3Mi is not positive integer multiple of hugepages-2Mi"
  - "spec.containers[0].resources.requests[hugepages-2Mi]: Invalid value: \"3Mi\": 3Mi is not positive integer multiple of hugepages-2Mi"
- change: {/spec/containers/0/resources: {limits: {hugepages-2Mi: 2Mi}}}
  errors:
  - "spec.containers[0].resources: Forbidden: HugePages require cpu or memory"
- change: {/spec/containers/0/resources/limits/requests.example.com~1a: '1'}
  errors:
  - "spec.containers[0].resources.limits[requests.example.com/a]: Invalid value: \"requests.example.com/a\": doesn't follow extended resource name standard"
  - "spec.containers[0].resources.requests[requests.example.com/a]: Invalid value: \"requests.example.com/a\": doesn't follow extended resource name standard"
- change: {/spec/containers/0/resources/limits/a b: '1'}
  errors:
  - "spec.containers[0].resources.limits[a b]: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.containers[0].resources.limits[a b]: Invalid value: \"a b\": must be a standard resource for containers"
  - "spec.containers[0].resources.requests[a b]: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.containers[0].resources.requests[a b]: Invalid value: \"a b\": must be a standard resource for containers"
- change: {/spec/containers/0/resources/requests/ephemeral-storage: 1Gi}
- change: {/spec/containers/0/resources/claims: [{name: a}]}
  errors:
  - "spec.containers[0].resources.claims[0]: Not found: \"a\": must be one of the names in pod.spec.resourceClaims which is empty"
- change: {/spec/containers/0/resources/claims: [{name: a}, {name: a}], /spec/resourceClaims: [{name: a, resourceClaimName: x}]}
  errors:
  - "spec.containers[0].resources.claims[1]: Duplicate value: \"a\""
- change: {/spec/containers/0/resources/claims: [{name: b, request: R}], /spec/resourceClaims: [{name: a, resourceClaimName: x}]}
  errors:
  - "spec.containers[0].resources.claims[0].request: Invalid value: \"R\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.containers[0].resources.claims[0]: Not found: \"b\": must be one of the names in pod.spec.resourceClaims: a"
- change: {/spec/resourceClaims: [{name: ''}]}
  errors:
  - "spec.resourceClaims[0].name: Required value"
  - "spec.resourceClaims[0]: Invalid value: {\"Name\":\"\",\"ResourceClaimName\":null,\"ResourceClaimTemplateName\":null}: must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"
- change: {/spec/resourceClaims: [{name: a, resourceClaimName: X, resourceClaimTemplateName: "y"}]}
  errors:
  - "spec.resourceClaims[0]: Invalid value: {\"Name\":\"a\",\"ResourceClaimName\":\"X\",\"ResourceClaimTemplateName\":\"y\"}: at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
  - "spec.resourceClaims[0].resourceClaimName: Invalid value: \"X\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/resourceClaims: [{name: a, resourceClaimName: x}, {name: a, resourceClaimTemplateName: "y"}]}
  errors:
  - "spec.resourceClaims[1].name: Duplicate value: \"a\""
- change: {/spec/containers/0/resizePolicy: [{resourceName: disk, restartPolicy: NotRequired}]}
  errors:
  - "spec.containers[0].resizePolicy: Unsupported value: \"disk\": supported values: \"cpu\", \"memory\""
- change: {/spec/containers/0/resizePolicy: [{resourceName: cpu, restartPolicy: Maybe}]}
  errors:
  - "spec.containers[0].resizePolicy: Unsupported value: \"Maybe\": supported values: \"NotRequired\", \"RestartContainer\""
- change: {/spec/containers/0/resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: cpu, restartPolicy: NotRequired}]}
  errors:
  - "spec.containers[0].resizePolicy[1]: Duplicate value: \"cpu\""
- change: {/spec/containers/0/resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}], /spec/restartPolicy: Never}
  errors:
  - "spec.containers[0].resizePolicy: Invalid value: \"RestartContainer\": must be 'NotRequired' when pod `restartPolicy` is 'Never'"
- change: {/spec/containers/0/livenessProbe/httpGet/port: 0}
  errors:
  - "spec.containers[0].livenessProbe.httpGet.port: Invalid value: 0: must be between 1 and 65535, inclusive"
- change: {/spec/containers/0/livenessProbe/httpGet/port: No_Such}
  errors:
  - "spec.containers[0].livenessProbe.httpGet.port: Invalid value: \"No_Such\": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)"
- change: {/spec/containers/0/livenessProbe/httpGet/path: ''}
- change: {/spec/containers/0/livenessProbe/httpGet/scheme: FTP}
  errors:
  - "spec.containers[0].livenessProbe.httpGet.scheme: Unsupported value: \"FTP\": supported values: \"HTTP\", \"HTTPS\""
- change: {/spec/containers/0/livenessProbe/httpGet/httpHeaders: [{name: a b, value: c}]}
  errors:
  - "spec.containers[0].livenessProbe.httpGet.httpHeaders: Invalid value: \"a b\": a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')"
- change: {/spec/containers/0/livenessProbe/successThreshold: 2}
  errors:
  - "spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1"
- change: {/spec/containers/0/livenessProbe/exec: {command: [x]}}
  errors:
  - "spec.containers[0].livenessProbe.httpGet: Forbidden: may not specify more than 1 handler type"
- change: {/spec/containers/0/livenessProbe: {}}
  errors:
  - "spec.containers[0].livenessProbe: Required value: must specify a handler type"
- change: {/spec/containers/0/livenessProbe: {exec: {}}}
  errors:
  - "spec.containers[0].livenessProbe.exec.command: Required value"
- change: {/spec/containers/0/livenessProbe/periodSeconds: -1}
  errors:
  - "spec.containers[0].livenessProbe.periodSeconds: Invalid value: -1: must be greater than or equal to 0"
- change: {/spec/containers/0/livenessProbe/terminationGracePeriodSeconds: 0}
  errors:
  - "spec.containers[0].livenessProbe.terminationGracePeriodSeconds: Invalid value: 0: must be greater than 0"
- change: {/spec/containers/0/livenessProbe: {tcpSocket: {port: 99999}}}
  errors:
  - "spec.containers[0].livenessProbe.tcpSocket.port: Invalid value: 99999: must be between 1 and 65535, inclusive"
- change: {/spec/containers/0/livenessProbe: {grpc: {port: 0}}}
  errors:
  - "spec.containers[0].livenessProbe.grpc.port: Invalid value: 0: must be between 1 and 65535, inclusive"
- change: {/spec/containers/0/readinessProbe: {exec: {command: [x]}, terminationGracePeriodSeconds: 5}}
  errors:
  - "spec.containers[0].readinessProbe.terminationGracePeriodSeconds: Invalid value: 5: must not be set for readinessProbes"
- change: {/spec/containers/0/readinessProbe: {exec: {command: [x]}, successThreshold: 3}}
- change: {/spec/containers/0/startupProbe: {exec: {command: [x]}, successThreshold: 3}}
  errors:
  - "spec.containers[0].startupProbe.successThreshold: Invalid value: 3: must be 1"
- change: {/spec/containers/0/lifecycle: {preStop: {}}}
  errors:
  - "spec.containers[0].lifecycle.preStop: Required value: must specify a handler type"
- change: {/spec/containers/0/lifecycle: {preStop: {sleep: {seconds: 31}}}}
  errors:
  - "spec.containers[0].lifecycle.preStop.sleep: Invalid value: 31: must be non-negative and less than terminationGracePeriodSeconds (30)"
- change: {/spec/containers/0/lifecycle: {preStop: {sleep: {seconds: 0}}}}
- change: {/spec/containers/0/lifecycle: {postStart: {exec: {command: [x]}, sleep: {seconds: 1}}}}
  errors:
  - "spec.containers[0].lifecycle.postStart.sleep: Forbidden: may not specify more than 1 handler type"
- change: {/spec/containers/0/restartPolicy: Sometimes}
  errors:
  - "spec.containers[0].restartPolicy: Unsupported value: \"Sometimes\": supported values: \"Always\", \"Never\", \"OnFailure\""
- change: {/spec/containers/0/restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}
  errors:
  - "spec.containers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used"
- change: {/spec/containers/0/restartPolicy: Never, /spec/containers/0/restartPolicyRules: [{action: Stop, exitCodes: {operator: Is, values: [1]}}]}
  errors:
  - "spec.containers[0].restartPolicyRules[0].action: Unsupported value: \"Stop\": supported values: \"Restart\", \"RestartAllContainers\""
  - "spec.containers[0].restartPolicyRules[0].exitCodes.operator: Unsupported value: \"Is\": supported values: \"In\", \"NotIn\""
- change: {/spec/containers/0/restartPolicy: Never, /spec/containers/0/restartPolicyRules: [{action: Restart}]}
  errors:
  - "spec.containers[0].restartPolicyRules[0].exitCodes: Required value: must be specified"
- change: {/spec/initContainers/0/name: c}
  errors:
  - "spec.initContainers[0].name: Duplicate value: \"c\""
- change: {/spec/initContainers/0/readinessProbe: {exec: {command: [x]}}}
  errors:
  - "spec.initContainers[0].readinessProbe: Forbidden: may not be set for init containers without restartPolicy=Always"
- change: {/spec/initContainers/0/lifecycle: {preStop: {exec: {command: [x]}}}}
  errors:
  - "spec.initContainers[0].lifecycle: Forbidden: may not be set for init containers without restartPolicy=Always"
- change: {/spec/initContainers/0/restartPolicy: Always, /spec/initContainers/0/readinessProbe: {exec: {command: [x]}}}
- change: {/spec/initContainers/0/restartPolicy: Perhaps}
  errors:
  - "spec.initContainers[0].restartPolicy: Unsupported value: \"Perhaps\": supported values: \"Always\", \"Never\", \"OnFailure\""
- change: {/spec/initContainers/0/resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
  errors:
  - "spec.initContainers[0].resizePolicy[0].restartPolicy: Invalid value: \"RestartContainer\": must not be set to 'RestartContainer' for non-sidecar initContainers"
- change: {/spec/ephemeralContainers: [{name: e, image: i}]}
  errors:
  - "spec.ephemeralContainers: Forbidden: cannot be set on create"
- change: {/spec/ephemeralContainers: [{name: c, image: i, ports: [{containerPort: 1}], targetContainerName: zz}]}
  errors:
  - "spec.ephemeralContainers[0].name: Duplicate value: \"c\""
  - "spec.ephemeralContainers[0].targetContainerName: Not found: \"zz\""
  - "spec.ephemeralContainers[0].ports: Forbidden: cannot be set for an Ephemeral Container"
  - "spec.ephemeralContainers: Forbidden: cannot be set on create"
- change: {/spec/restartPolicy: Maybe}
  errors:
  - "spec.restartPolicy: Unsupported value: \"Maybe\": supported values: \"Always\", \"OnFailure\", \"Never\""
- change: {/spec/dnsPolicy: Nope}
  errors:
  - "spec.dnsPolicy: Unsupported value: \"Nope\": supported values: \"ClusterFirstWithHostNet\", \"ClusterFirst\", \"Default\", \"None\""
- change: {/spec/terminationGracePeriodSeconds: -1}
- change: {/spec/activeDeadlineSeconds: 0}
  errors:
  - "spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and 2147483647, inclusive"
- change: {/spec/nodeSelector: {a b: c}}
  errors:
  - "spec.nodeSelector: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/nodeSelector: {a: c d}}
  errors:
  - "spec.nodeSelector: Invalid value: \"c d\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
- change: {/spec/nodeName: A}
  errors:
  - "spec.nodeName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/serviceAccountName: A}
  errors:
  - "spec.serviceAccountName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/hostname: Bad.Host}
  errors:
  - "spec.hostname: Invalid value: \"Bad.Host\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/subdomain: -x}
  errors:
  - "spec.subdomain: Invalid value: \"-x\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/priorityClassName: A}
  errors:
  - "spec.priorityClassName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/runtimeClassName: ''}
  errors:
  - "spec.runtimeClassName: Invalid value: \"\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/preemptionPolicy: Always}
  errors:
  - "spec.preemptionPolicy: Unsupported value: \"Always\": supported values: \"PreemptLowerPriority\", \"Never\""
- change: {/spec/overhead: {nope: '1'}}
  errors:
  - "spec.overhead.limits[nope]: Invalid value: \"nope\": must be a standard resource type or fully qualified"
  - "spec.overhead.limits[nope]: Invalid value: \"nope\": must be a standard resource for containers"
- change: {/spec/overhead: {cpu: '-1'}}
  errors:
  - "spec.overhead.limits[cpu]: Invalid value: \"-1\": must be greater than or equal to 0"
- change: {/spec/tolerations: [{operator: Equal, value: x}]}
  errors:
  - "spec.tolerations[0].operator: Invalid value: \"Equal\": operator must be Exists when `key` is empty, which means \"match all values and all keys\""
- change: {/spec/tolerations: [{key: a b}]}
  errors:
  - "spec.tolerations[0].key: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/tolerations: [{key: a, operator: Exists, value: b}]}
  errors:
  - "spec.tolerations[0].operator: Invalid value: \"b\": value must be empty when `operator` is 'Exists'"
- change: {/spec/tolerations: [{key: a, operator: In}]}
  errors:
  - "spec.tolerations[0].operator: Unsupported value: \"In\": supported values: \"Equal\", \"Exists\""
- change: {/spec/tolerations: [{key: a, operator: Lt, value: '1'}]}
  errors:
  - "spec.tolerations[0].operator: Unsupported value: \"Lt\": supported values: \"Equal\", \"Exists\", \"Lt\", \"Gt\""
- change: {/spec/tolerations: [{key: a, effect: NoWay}]}
  errors:
  - "spec.tolerations[0].effect: Unsupported value: \"NoWay\": supported values: \"NoSchedule\", \"PreferNoSchedule\", \"NoExecute\""
- change: {/spec/tolerations: [{key: a, effect: NoSchedule, tolerationSeconds: 1}]}
  errors:
  - "spec.tolerations[0].effect: Invalid value: \"NoSchedule\": effect must be 'NoExecute' when `tolerationSeconds` is set"
- change: {/spec/tolerations: [{key: a, value: b c}]}
  errors:
  - "spec.tolerations[0].operator: Invalid value: \"b c\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
- change: {/spec/hostAliases: [{ip: x, hostnames: [A]}]}
  errors:
  - "spec.hostAliases[0].ip: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "spec.hostAliases[0].hostnames[0]: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/hostAliases: [{ip: 010.1.1.1}]}
  errors:
  - "spec.hostAliases[0].ip: Invalid value: \"010.1.1.1\": must not have leading 0s"
- change: {/spec/hostAliases: [{ip: '::ffff:1.2.3.4'}]}
  errors:
  - "spec.hostAliases[0].ip: Invalid value: \"::ffff:1.2.3.4\": must not be an IPv4-mapped IPv6 address"
- change: {/spec/hostAliases: [{ip: 'fe80::1'}]}
- change: {/spec/dnsPolicy: None}
  errors:
  - "spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None"
- change: {/spec/dnsPolicy: None, /spec/dnsConfig: {}}
  errors:
  - "spec.dnsConfig.nameservers: Required value: must provide at least one DNS nameserver when `dnsPolicy` is None"
- change: {/spec/dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3, 1.1.1.4]}}
  errors:
  - "spec.dnsConfig.nameservers: Invalid value: [\"1.1.1.1\",\"1.1.1.2\",\"1.1.1.3\",\"1.1.1.4\"]: must not have more than 3 nameservers"
- change: {/spec/dnsConfig: {nameservers: [x], searches: [a_b.c, ., A.], options: [{value: '1'}]}}
  errors:
  - "spec.dnsConfig.nameservers[0]: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
  - "spec.dnsConfig.searches[2]: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*')"
  - "spec.dnsConfig.options[0]: Required value: must not be empty"
- change: {/spec/readinessGates: [{conditionType: a b}]}
  errors:
  - "spec.readinessGates[0].conditionType: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/schedulingGates: [{name: a}, {name: a}]}
  errors:
  - "spec.schedulingGates[1]: Duplicate value: \"a\""
- change: {/spec/schedulingGates: [{name: a}], /spec/nodeName: "n"}
  errors:
  - "spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared"
- change: {/spec/schedulingGates: [{name: a b}]}
  errors:
  - "spec.schedulingGates[0]: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/topologySpreadConstraints: [{maxSkew: 0, topologyKey: '', whenUnsatisfiable: x}]}
  errors:
  - "spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero"
  - "spec.topologySpreadConstraints[0].topologyKey: Required value: can not be empty"
  - "spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: \"x\": supported values: \"DoNotSchedule\", \"ScheduleAnyway\""
- change: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 2, topologyKey: z, whenUnsatisfiable: DoNotSchedule}]}
  errors:
  - "spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}: Duplicate value: \"{z, DoNotSchedule}\""
- change: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, minDomains: 0}]}
  errors:
  - "spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: must be greater than zero"
  - "spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway"
- change: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Maybe, matchLabelKeys: [a]}]}
  errors:
  - "spec.topologySpreadConstraints[0].nodeAffinityPolicy: Unsupported value: \"Maybe\": supported values: \"Honor\", \"Ignore\""
  - "spec.topologySpreadConstraints[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set"
- change: {/spec/topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions: [{key: a, operator: Is}]}}]}
  errors:
  - "spec.topologySpreadConstraints[0].labelSelector.matchExpressions[0].operator: Invalid value: \"Is\": not a valid selector operator"
- change: {/spec/affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}}
  errors:
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms: Required value: must have at least one node selector term"
- change: {/spec/affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a b, operator: In}, {key: a, operator: Exists, values: [b]}, {key: a, operator: Gt, values: ['1', '2']}, {key: a, operator: Is}]}]}}}}
  errors:
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[1].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[2].values: Required value: must be specified single value when `operator` is 'Lt' or 'Gt'"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[3].operator: Invalid value: \"Is\": not a valid selector operator"
- change: {/spec/affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.uid, operator: Exists}, {key: metadata.name, operator: In, values: [A]}, {key: metadata.name, operator: In, values: [a, b]}]}]}}}}
  errors:
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].operator: Invalid value: \"Exists\": not a valid selector operator"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].key: Invalid value: \"metadata.uid\": not a valid field selector key"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[1].values[0]: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[2].values: Required value: must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
- change: {/spec/affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, preference: {matchExpressions: [{key: a, operator: In, values: [b c]}]}}]}}}
  errors:
  - "spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 0: must be in the range 1-100"
- change: {/spec/affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: '', namespaces: [A]}]}}}
  errors:
  - "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].namespace: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
  - "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Required value: can not be empty"
  - "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: \"\": name part must be non-empty"
  - "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: \"\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 101, podAffinityTerm: {topologyKey: a b, labelSelector: {matchLabels: {a: b c}}, matchLabelKeys: [q]}}]}}}
  errors:
  - "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 101: must be in the range 1-100"
  - "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.labelSelector.matchLabels: Invalid value: \"b c\": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
  - "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.topologyKey: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- change: {/spec/affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {matchLabels: {a: b}}, matchLabelKeys: [q], mismatchLabelKeys: [q]}]}}}
  errors:
  - "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys[0]: Invalid value: \"q\": exists in both matchLabelKeys and mismatchLabelKeys"
- change: {/spec/securityContext: {runAsUser: -5, runAsGroup: -1, fsGroup: -1, supplementalGroups: [1, -2]}}
  errors:
  - "spec.securityContext.fsGroup: Invalid value: -1: must be between 0 and 2147483647, inclusive"
  - "spec.securityContext.runAsUser: Invalid value: -5: must be between 0 and 2147483647, inclusive"
  - "spec.securityContext.runAsGroup: Invalid value: -1: must be between 0 and 2147483647, inclusive"
  - "spec.securityContext.supplementalGroups[1]: Invalid value: -2: must be between 0 and 2147483647, inclusive"
- change: {/spec/securityContext: {fsGroupChangePolicy: Never}}
  errors:
  - "spec.securityContext.fsGroupChangePolicy: Unsupported value: \"Never\": supported values: \"Always\", \"OnRootMismatch\""
- change: {/spec/securityContext: {seccompProfile: {type: Mine}}}
  errors:
  - "spec.securityContext.seccompProfile.type: Unsupported value: \"Mine\": supported values: \"Localhost\", \"RuntimeDefault\", \"Unconfined\""
- change: {/spec/securityContext: {seccompProfile: {type: Localhost}}}
  errors:
  - "spec.securityContext.seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost"
- change: {/spec/securityContext: {seccompProfile: {type: Localhost, localhostProfile: /a}}}
  errors:
  - "spec.securityContext.seccompProfile.localhostProfile: Invalid value: \"/a\": must be a relative path"
- change: {/spec/securityContext: {seccompProfile: {type: Unconfined, localhostProfile: a}}}
  errors:
  - "spec.securityContext.seccompProfile.localhostProfile: Invalid value: {\"Type\":\"Unconfined\",\"LocalhostProfile\":\"a\"}: can only be set when seccomp type is Localhost"
- change: {/spec/securityContext: {appArmorProfile: {type: Localhost}}}
  errors:
  - "spec.securityContext.appArmorProfile.localhostProfile: Required value: must be set when AppArmor type is Localhost"
- change: {/spec/securityContext: {appArmorProfile: {type: Mine}}}
  errors:
  - "spec.securityContext.appArmorProfile.type: Unsupported value: \"Mine\": supported values: \"Localhost\", \"RuntimeDefault\", \"Unconfined\""
- change: {/spec/securityContext: {appArmorProfile: {type: Unconfined, localhostProfile: a}}}
  errors:
  - "spec.securityContext.appArmorProfile.localhostProfile: Invalid value: \"a\": can only be set when AppArmor type is Localhost"
- change: {/spec/securityContext: {supplementalGroupsPolicy: Mine}}
  errors:
  - "spec.securityContext.supplementalGroupsPolicy: Unsupported value: \"Mine\": supported values: \"Merge\", \"Strict\""
- change: {/spec/securityContext: {seLinuxChangePolicy: MountOption}}
  errors:
  - "spec.securityContext.seLinuxChangePolicy: Unsupported value: \"MountOption\": supported values: \"Recursive\""
- change: {/spec/securityContext: {sysctls: [{name: a b, value: '1'}, {name: kernel.sem, value: '1'}, {name: kernel.sem, value: '1'}]}}
  errors:
  - "spec.securityContext.sysctls[0].name: Invalid value: \"a b\": must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$"
  - "spec.securityContext.sysctls[2].name: Duplicate value: \"kernel.sem\""
- change: {/spec/securityContext: {sysctls: [{name: net.core.somaxconn, value: '1'}, {name: kernel/sem, value: '1'}]}, /spec/hostNetwork: true, /spec/hostIPC: true, /spec/containers/0/ports: null}
  errors:
  - "spec.securityContext.sysctls[0].name: Invalid value: \"net.core.somaxconn\": may not be specified when 'hostNetwork' is true"
  - "spec.securityContext.sysctls[1].name: Invalid value: \"kernel/sem\": may not be specified when 'hostIPC' is true"
- change: {/spec/hostPID: true, /spec/shareProcessNamespace: true}
  errors:
  - "spec.securityContext.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled"
- change: {/spec/hostUsers: false, /spec/hostNetwork: true, /spec/hostPID: true, /spec/hostIPC: true, /spec/containers/0/ports: null}
  errors:
  - "spec.hostNetwork: Forbidden: when `hostUsers` is false"
  - "spec.HostPID: Forbidden: when `hostUsers` is false"
  - "spec.HostIPC: Forbidden: when `hostUsers` is false"
- change: {/spec/hostNetwork: true, /spec/containers/0/ports/0/hostPort: 81}
  errors:
  - "spec.containers[0].ports[0].hostPort: Invalid value: 81: must match `containerPort` when `hostNetwork` is true"
- change: {/spec/containers/0/securityContext: {privileged: true, allowPrivilegeEscalation: false}}
  errors:
  - "spec.containers[0].securityContext: Invalid value: {\"Capabilities\":null,\"Privileged\":true,\"SELinuxOptions\":null,\"WindowsOptions\":null,\"RunAsUser\":null,\"RunAsGroup\":null,\"RunAsNonRoot\":null,\"ReadOnlyRootFilesystem\":null,\"AllowPrivilegeEscalation\":false,\"ProcMount\":null,\"SeccompProfile\":null,\"AppArmorProfile\":null}: cannot set `allowPrivilegeEscalation` to false and `privileged` to true"
- change: {/spec/containers/0/securityContext: {capabilities: {add: [CAP_SYS_ADMIN]}, allowPrivilegeEscalation: false}}
  errors:
  - "spec.containers[0].securityContext: Invalid value: {\"Capabilities\":{\"Add\":[\"CAP_SYS_ADMIN\"],\"Drop\":null},\"Privileged\":null,\"SELinuxOptions\":null,\"WindowsOptions\":null,\"RunAsUser\":null,\"RunAsGroup\":null,\"RunAsNonRoot\":null,\"ReadOnlyRootFilesystem\":null,\"AllowPrivilegeEscalation\":false,\"ProcMount\":null,\"SeccompProfile\":null,\"AppArmorProfile\":null}: cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN"
- change: {/spec/containers/0/securityContext: {procMount: Unmasked}}
  errors:
  - "spec.containers[0].securityContext.procMount: Invalid value: \"Unmasked\": `hostUsers` must be false to use `Unmasked`"
- change: {/spec/containers/0/securityContext: {procMount: Open}}
  errors:
  - "spec.containers[0].securityContext.procMount: Unsupported value: \"Open\": supported values: \"Default\", \"Unmasked\""
- change: {/spec/containers/0/securityContext: {runAsUser: -1}}
  errors:
  - "spec.containers[0].securityContext.runAsUser: Invalid value: -1: must be between 0 and 2147483647, inclusive"
- change: {/spec/containers/0/securityContext: {windowsOptions: {runAsUserName: a\b\c, gmsaCredentialSpecName: A, gmsaCredentialSpec: ''}}}
  errors:
  - "spec.containers[0].securityContext.windowsOptions.gmsaCredentialSpecName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.containers[0].securityContext.windowsOptions.gmsaCredentialSpec: Invalid value: \"\": gmsaCredentialSpec cannot be an empty string"
  - "spec.containers[0].securityContext.windowsOptions.runAsUserName: Invalid value: \"a\\\\b\\\\c\": runAsUserName cannot contain more than one backslash"
- change: {/spec/containers/0/securityContext: {windowsOptions: {runAsUserName: 'a?'}}}
  errors:
  - "spec.containers[0].securityContext.windowsOptions.runAsUserName: Invalid value: \"a?\": runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]"
- change: {/spec/containers/0/securityContext: {windowsOptions: {hostProcess: true}}}
  errors:
  - "spec: Invalid value: \"\": If pod contains any hostProcess containers then all containers must be HostProcess containers"
  - "spec.hostNetwork: Invalid value: false: hostNetwork must be true if pod contains any hostProcess containers"
- change: {/spec/os: {name: beos}}
  errors:
  - "spec.os: Unsupported value: \"beos\": supported values: \"linux\", \"windows\""
- change: {/spec/os: {name: ''}}
  errors:
  - "spec.os.name: Required value"
- change: {/spec/os: {name: linux}, /spec/securityContext: {windowsOptions: {}}}
  errors:
  - "spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod"
- change: {/spec/os: {name: windows}, /spec/securityContext: {runAsUser: 1, sysctls: [{name: a, value: b}]}, /spec/hostPID: true, /spec/containers/0/securityContext: {privileged: true}}
  errors:
  - "spec.hostPID: Forbidden: cannot be set for a windows pod"
  - "spec.securityContext.sysctls: Forbidden: cannot be set for a windows pod"
  - "spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod"
  - "spec.containers[0].securityContext.privileged: Forbidden: cannot be set for a windows pod"
- change: {/spec/hostnameOverride: A, /spec/setHostnameAsFQDN: true}
  errors:
  - "spec.hostnameOverride: Forbidden: may not be specified when setHostnameAsFQDN is true"
  - "spec.hostnameOverride: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/resources: {requests: {cpu: 50m}}}
  errors:
  - "spec.resources.requests[cpu]: Invalid value: \"50m\": must be greater than or equal to aggregate container requests of 100m"
- change: {/spec/resources: {requests: {memory: '-1'}}}
  errors:
  - "spec.resources.requests[memory]: Invalid value: \"-1\": must be greater than or equal to 0"
  - "spec.resources.requests[memory]: Invalid value: \"-1\": must be greater than or equal to aggregate container requests of 64Mi"
- change: {/spec/resources: {requests: {memory: '-1'}}, /spec/containers/0/resources: {}}
  errors:
  - "spec.resources.requests[memory]: Invalid value: \"-1\": must be greater than or equal to 0"
- change: {/spec/resources: {limits: {cpu: 500m}}}
  errors:
  - "spec.resources.containers[0][cpu].limits: Invalid value: \"1\": must be less than or equal to pod limits of 500m"
- change: {/spec/resources: {requests: {ephemeral-storage: '1'}}}
  errors:
  - "spec.resources.requests[ephemeral-storage]: Unsupported value: \"ephemeral-storage\": supported values: \"cpu\", \"hugepages-\", \"memory\""
- change: {/spec/volumes/2: {name: v, emptyDir: {}}}
  errors:
  - "spec.volumes[2].name: Duplicate value: \"v\""
- change: {/spec/volumes/2: {name: B_}}
  errors:
  - "spec.volumes[2].name: Invalid value: \"B_\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/volumes/2: {name: '', emptyDir: {sizeLimit: '-1'}}}
  errors:
  - "spec.volumes[2].emptyDir.sizeLimit: Forbidden: SizeLimit field must be a valid resource quantity"
  - "spec.volumes[2].name: Required value"
- change: {/spec/volumes/2: {name: w, emptyDir: {}, hostPath: {path: /}, downwardAPI: {}}}
  errors:
  - "spec.volumes[2].hostPath: Forbidden: may not specify more than 1 volume type"
  - "spec.volumes[2].downwarAPI: Forbidden: may not specify more than 1 volume type"
- change: {/spec/volumes/2: {name: w, hostPath: {path: '', type: Disk}}}
  errors:
  - "spec.volumes[2].hostPath.path: Required value"
- change: {/spec/volumes/2: {name: w, hostPath: {path: /a/../b}}}
  errors:
  - "spec.volumes[2].hostPath.path: Invalid value: \"/a/../b\": must not contain '..'"
- change: {/spec/volumes/2: {name: w, secret: {secretName: '', defaultMode: 512, items: [{key: '', path: /a, mode: -1}]}}}
  errors:
  - "spec.volumes[2].secret.secretName: Required value"
  - "spec.volumes[2].secret.defaultMode: Invalid value: 512: must be a number between 0 and 0777 (octal), both inclusive"
  - "spec.volumes[2].secret.items[0].key: Required value"
  - "spec.volumes[2].secret.items[0].path: Invalid value: \"/a\": must be a relative path"
  - "spec.volumes[2].secret.items[0].mode: Invalid value: -1: must be a number between 0 and 0777 (octal), both inclusive"
- change: {/spec/volumes/2: {name: w, configMap: {name: '', items: [{key: a, path: ..b}]}}}
  errors:
  - "spec.volumes[2].configMap.name: Required value"
  - "spec.volumes[2].configMap.items[0].path: Invalid value: \"..b\": must not start with '..'"
- change: {/spec/volumes/2: {name: w, persistentVolumeClaim: {claimName: ''}}}
  errors:
  - "spec.volumes[2].persistentVolumeClaim.claimName: Required value"
- change: {/spec/volumes/2: {name: w, downwardAPI: {items: [{path: ''}, {path: a, fieldRef: {fieldPath: spec.nodeName}}, {path: b, resourceFieldRef: {resource: limits.cpu}}]}}}
  errors:
  - "spec.volumes[2].downwardAPI.path: Required value"
  - "spec.volumes[2].downwardAPI: Required value: one of fieldRef and resourceFieldRef is required"
  - "spec.volumes[2].downwardAPI.fieldRef.fieldPath: Unsupported value: \"spec.nodeName\": supported values: \"metadata.annotations\", \"metadata.labels\", \"metadata.name\", \"metadata.namespace\", \"metadata.uid\""
  - "spec.volumes[2].downwardAPI.resourceFieldRef.containerName: Required value"
- change: {/spec/volumes/2: {name: w, projected: {sources: [{secret: {name: ''}, configMap: {name: a, items: [{key: a, path: p}, {key: b, path: p}]}}]}}}
  errors:
  - "spec.volumes[2].projected.sources[0].secret.name: Required value"
  - "spec.volumes[2].projected: Invalid value: \"a\": conflicting duplicate paths"
  - "spec.volumes[2].projected.sources[0]: Forbidden: may not specify more than 1 volume type per source"
- change: {/spec/volumes/2: {name: w, projected: {sources: [{serviceAccountToken: {path: '', expirationSeconds: 10}}]}}}
  errors:
  - "spec.volumes[2].projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 10: may not specify a duration less than 10 minutes"
  - "spec.volumes[2].projected.path: Required value"
  - "spec.volumes[2].projected.sources[0].serviceAccountToken: Forbidden: must not be specified when serviceAccountName is not set"
- change: {/spec/volumes/2: {name: w, csi: {driver: A_, nodePublishSecretRef: {name: B}}}}
  errors:
  - "spec.volumes[2].csi.driver: Invalid value: \"A_\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "spec.volumes[2].csi.name: Invalid value: \"B\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- change: {/spec/volumes/2: {name: w, image: {reference: '', pullPolicy: Now}}}
  errors:
  - "spec.volumes[2].image.reference: Required value"
  - "spec.volumes[2].image.pullPolicy: Unsupported value: \"Now\": supported values: \"Always\", \"IfNotPresent\", \"Never\""
- change: {/spec/volumes/2: {name: w, ephemeral: {}}}
  errors:
  - "spec.volumes[2].ephemeral.volumeClaimTemplate: Required value"
- change: {/spec/volumes/2: {name: w, ephemeral: {volumeClaimTemplate: {metadata: {name: "n"}, spec: {accessModes: [ReadWriteOncePod, ReadOnlyMany, 'No']}}}}}
  errors:
  - "spec.volumes[2].ephemeral.volumeClaimTemplate.metadata.name: Forbidden: cannot be set"
  - "spec.volumes[2].ephemeral.volumeClaimTemplate.spec.accessModes: Unsupported value: \"No\": supported values: \"ReadOnlyMany\", \"ReadWriteMany\", \"ReadWriteOnce\", \"ReadWriteOncePod\""
  - "spec.volumes[2].ephemeral.volumeClaimTemplate.spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes"
  - "spec.volumes[2].ephemeral.volumeClaimTemplate.spec.resources[storage]: Required value"
- change: {/spec/volumes/2: {name: w, nfs: {server: '', path: a}}}
  errors:
  - "spec.volumes[2].nfs.server: Required value"
  - "spec.volumes[2].nfs.path: Invalid value: \"a\": must be an absolute path"
- change: {/spec/volumes/2: {name: w, iscsi: {targetPortal: '', iqn: abc, lun: 256, chapAuthSession: true}}}
  errors:
  - "spec.volumes[2].iscsi.targetPortal: Required value"
  - "spec.volumes[2].iscsi.iqn: Invalid value: \"abc\": must be valid format starting with iqn, eui, or naa"
  - "spec.volumes[2].iscsi.lun: Invalid value: 256: must be between 0 and 255, inclusive"
  - "spec.volumes[2].iscsi.secretRef: Required value"
- change: {/spec/volumes/2: {name: w, iscsi: {targetPortal: p, iqn: iqn.x, lun: 1, initiatorName: q}}}
  errors:
  - "spec.volumes[2].iscsi.iqn: Invalid value: \"iqn.x\": must be valid format"
  - "spec.volumes[2].iscsi.initiatorname: Invalid value: \"q\": must be valid format starting with iqn, eui, or naa"
- change: {/spec/volumes/2: {name: w, fc: {}}}
  errors:
  - "spec.volumes[2].fc.targetWWNs: Required value: must specify either targetWWNs or wwids, but not both"
- change: {/spec/volumes/2: {name: w, fc: {targetWWNs: [a], wwids: [b]}}}
  errors:
  - "spec.volumes[2].fc.targetWWNs: Invalid value: [\"a\"]: targetWWNs and wwids can not be specified simultaneously"
  - "spec.volumes[2].fc.lun: Required value: lun is required if targetWWNs is specified"
- change: {/spec/volumes/2: {name: w, gitRepo: {repository: '', directory: /a}}}
  errors:
  - "spec.volumes[2].gitRepo.repository: Required value"
  - "spec.volumes[2].gitRepo.directory: Invalid value: \"/a\": must be a relative path"
- change: {/spec/volumes/2: {name: w, gcePersistentDisk: {pdName: '', partition: -1}}}
  errors:
  - "spec.volumes[2].persistentDisk.pdName: Required value"
  - "spec.volumes[2].persistentDisk.partition: Invalid value: -1: must be between 1 and 255, inclusive"
- change: {/spec/volumes/2: {name: w, azureDisk: {diskName: '', diskURI: x, kind: Managed, cachingMode: All}}}
  errors:
  - "spec.volumes[2].azureDisk.diskName: Required value"
  - "spec.volumes[2].azureDisk.cachingMode: Unsupported value: \"All\": supported values: \"None\", \"ReadOnly\", \"ReadWrite\""
  - "spec.volumes[2].azureDisk.diskURI: Unsupported value: \"x\": supported values: \"/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}\""
- change: {/spec/volumes/2: {name: w, azureFile: {secretName: '', shareName: ''}}}
  errors:
  - "spec.volumes[2].azureFile.secretName: Required value"
  - "spec.volumes[2].azureFile.shareName: Required value"
- change: {/spec/volumes/2: {name: w, flexVolume: {driver: '', options: {kubernetes.io/a: b}}}}
  errors:
  - "spec.volumes[2].flexVolume.driver: Required value"
  - "spec.volumes[2].flexVolume.options[kubernetes.io/a]: Invalid value: \"kubernetes.io/a\": kubernetes.io and k8s.io namespaces are reserved"
- change: {/spec/volumes/2: {name: w, rbd: {monitors: [], image: ''}}}
  errors:
  - "spec.volumes[2].rbd.monitors: Required value"
  - "spec.volumes[2].rbd.image: Required value"
- change: {/spec/volumes/2: {name: w, flocker: {}}}
  errors:
  - "spec.volumes[2].flocker: Required value: one of datasetName and datasetUUID is required"
- change: {/spec/volumes/2: {name: w, quobyte: {registry: a, volume: ''}}}
  errors:
  - "spec.volumes[2].quobyte.registry: Invalid value: \"a\": must be a host:port pair or multiple pairs separated by commas"
  - "spec.volumes[2].quobyte.volume: Required value"
- change: {/spec/volumes/2: {name: w, storageos: {volumeName: A}}}
  errors:
  - "spec.volumes[2].storageos.volumeName: Invalid value: \"A\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
- change: {/spec/volumes/2: {name: w, scaleIO: {gateway: '', system: '', secretRef: {}, volumeName: ''}}}
  errors:
  - "spec.volumes[2].scaleIO.gateway: Required value"
  - "spec.volumes[2].scaleIO.system: Required value"
  - "spec.volumes[2].scaleIO.volumeName: Required value"
- change: {/metadata/annotations: {kubernetes.io/config.mirror: x}}
  errors:
  - "metadata.annotations[kubernetes.io/config.mirror]: Invalid value: \"x\": must set spec.nodeName if mirror pod annotation is set"
- change: {/metadata/annotations: {controller.kubernetes.io/pod-deletion-cost: '+1'}}
  errors:
  - "metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: \"+1\": must be a 32bit integer"
- change: {/metadata/annotations: {seccomp.security.alpha.kubernetes.io/pod: mine}}
  errors:
  - "metadata.annotations.seccomp.security.alpha.kubernetes.io/pod: Invalid value: \"mine\": must be a valid seccomp profile"
- change: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/q: mine}}
  errors:
  - "metadata.annotations[container.apparmor.security.beta.kubernetes.io/q]: Invalid value: \"q\": container not found"
  - "metadata.annotations[container.apparmor.security.beta.kubernetes.io/q]: Invalid value: \"mine\": invalid AppArmor profile name: \"mine\""
- change: {/metadata/annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}, /spec/containers/0/securityContext: {appArmorProfile: {type: RuntimeDefault}}}
  errors:
  - "spec.containers[0].securityContext.appArmorProfile.type: Forbidden: apparmor type in annotation and field must match"
- change: {/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}
  errors:
  - "spec.containers[0].lifecycle.stopSignal: Forbidden: may not be set for containers with empty `spec.os.name`"
- change: {/spec/containers/0/lifecycle: {stopSignal: SIGTERM}, /spec/os: {name: linux}}
- change: {/spec/containers/0/lifecycle: {stopSignal: SIGRTMIN+16}, /spec/os: {name: linux}}
  errors:
  - "spec.containers[0].lifecycle.stopSignal: Unsupported value: \"SIGRTMIN+16\": supported values: \"SIGABRT\", \"SIGALRM\", \"SIGBUS\", \"SIGCHLD\", \"SIGCLD\", \"SIGCONT\", \"SIGFPE\", \"SIGHUP\", \"SIGILL\", \"SIGINT\", \"SIGIO\", \"SIGIOT\", \"SIGKILL\", \"SIGPIPE\", \"SIGPOLL\", \"SIGPROF\", \"SIGPWR\", \"SIGQUIT\", \"SIGRTMAX\", \"SIGRTMAX-1\", \"SIGRTMAX-10\", \"SIGRTMAX-11\", \"SIGRTMAX-12\", \"SIGRTMAX-13\", \"SIGRTMAX-14\", \"SIGRTMAX-2\", \"SIGRTMAX-3\", \"SIGRTMAX-4\", \"SIGRTMAX-5\", \"SIGRTMAX-6\", \"SIGRTMAX-7\", \"SIGRTMAX-8\", \"SIGRTMAX-9\", \"SIGRTMIN\", \"SIGRTMIN+1\", \"SIGRTMIN+10\", \"SIGRTMIN+11\", \"SIGRTMIN+12\", \"SIGRTMIN+13\", \"SIGRTMIN+14\", \"SIGRTMIN+15\", \"SIGRTMIN+2\", \"SIGRTMIN+3\", \"SIGRTMIN+4\", \"SIGRTMIN+5\", \"SIGRTMIN+6\", \"SIGRTMIN+7\", \"SIGRTMIN+8\", \"SIGRTMIN+9\", \"SIGSEGV\", \"SIGSTKFLT\", \"SIGSTOP\", \"SIGSYS\", \"SIGTERM\", \"SIGTRAP\", \"SIGTSTP\", \"SIGTTIN\", \"SIGTTOU\", \"SIGURG\", \"SIGUSR1\", \"SIGUSR2\", \"SIGVTALRM\", \"SIGWINCH\", \"SIGXCPU\", \"SIGXFSZ\""
- change: {/spec/containers/0/lifecycle: {stopSignal: SIGHUP}, /spec/os: {name: windows}}
  errors:
  - "spec.containers[0].lifecycle.stopSignal: Unsupported value: \"SIGHUP\": supported values: \"SIGKILL\", \"SIGTERM\""
- kubernetes: "1.37"
  change: {/spec/securityContext: {seLinuxChangePolicy: MountOption}}
- gates: {SELinuxMount: true}
  change: {/spec/securityContext: {seLinuxChangePolicy: MountOption}}
- kubernetes: "1.37"
  gates: {SELinuxMount: false}
  change: {/spec/securityContext: {seLinuxChangePolicy: MountOption}}
  errors:
  - 'spec.securityContext.seLinuxChangePolicy: Unsupported value: "MountOption": supported values: "Recursive"'
- kubernetes: "1.37"
  change: {/spec/os: {name: windows}, /spec/hostPID: true, /spec/shareProcessNamespace: true, /spec/securityContext: {runAsUser: 1}}
  errors:
  - "spec.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled"
  - "spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod"
  - "spec.hostPID: Forbidden: cannot be set for a windows pod"
  - "spec.shareProcessNamespace: Forbidden: cannot be set for a windows pod"
update:
- change: {}
- from: {/spec/containers/0/imagePullPolicy: Always}
  change: {/spec/containers/0/image: other, /metadata/labels: {a: b}}
- from: {/spec/containers/0/imagePullPolicy: Always}
  change: {/spec/containers/0/image: ''}
  errors:
  - "spec.containers[0].image: Required value"
  - "spec.containers[0].image: Required value"
- change: {/spec/nodeName: "n"}
  errors:
  - "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n@@ -195,7 +195,7 @@\n  \"NodeSelector\": null,\n  \"ServiceAccountName\": \"\",\n  \"AutomountServiceAccountToken\": null,\n- \"NodeName\": \"\",\n+ \"NodeName\": \"n\",\n  \"SecurityContext\": {\n   \"HostNetwork\": false,\n   \"HostPID\": false,\n"
- change: {/spec/terminationGracePeriodSeconds: 5}
  errors:
  - "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n@@ -189,7 +189,7 @@\n  ],\n  \"EphemeralContainers\": null,\n  \"RestartPolicy\": \"Always\",\n- \"TerminationGracePeriodSeconds\": 30,\n+ \"TerminationGracePeriodSeconds\": 5,\n  \"ActiveDeadlineSeconds\": null,\n  \"DNSPolicy\": \"ClusterFirst\",\n  \"NodeSelector\": null,\n"
- from: {/spec/terminationGracePeriodSeconds: -1}
  change: {/spec/terminationGracePeriodSeconds: 1}
- change: {/spec/containers/1: {name: d, image: i}}
  errors:
  - "spec.containers: Forbidden: pod updates may not add or remove containers"
- change: {/spec/tolerations: [{key: q, operator: Exists}]}
- from: {/spec/tolerations: [{key: q, operator: Exists}]}
  change: {/spec/tolerations: [{key: r, operator: Exists}]}
  errors:
  - "spec.tolerations: Forbidden: existing toleration can not be modified except its tolerationSeconds"
- change: {/spec/activeDeadlineSeconds: 30}
- from: {/spec/activeDeadlineSeconds: 30}
  change: {/spec/activeDeadlineSeconds: 60}
  errors:
  - "spec.activeDeadlineSeconds: Invalid value: 60: must be less than or equal to previous value"
- from: {/spec/activeDeadlineSeconds: 30}
  change: {/spec/activeDeadlineSeconds: null}
  errors:
  - "spec.activeDeadlineSeconds: Invalid value: null: must not update from a positive integer to nil value"
- from: {/spec/schedulingGates: [{name: a}]}
  change: {/spec/schedulingGates: null}
- from: {/spec/schedulingGates: [{name: a}]}
  change: {/spec/schedulingGates: [{name: b}]}
  errors:
  - "spec.schedulingGates[0].name: Forbidden: only deletion is allowed, but found new scheduling gate 'b'"
- from: {/spec/schedulingGates: [{name: a}], /spec/nodeSelector: {a: b}}
  change: {/spec/nodeSelector: {a: b, c: d}}
- from: {/spec/schedulingGates: [{name: a}], /spec/nodeSelector: {a: b}}
  change: {/spec/nodeSelector: {a: c}}
  errors:
  - "spec.nodeSelector: Invalid value: {\"a\":\"c\"}: only additions to spec.nodeSelector are allowed (no mutations or deletions)"
- from: {/spec/schedulingGates: [{name: a}], /spec/nodeSelector: {a: b, c: d}}
  change: {/spec/nodeSelector: {e: f}}
  errors:
  - "spec.nodeSelector: Invalid value: {\"e\":\"f\"}: only additions to spec.nodeSelector are allowed (no mutations or deletions)"
- change: {/spec/containers/0/args: [x]}
  errors:
  - "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n@@ -113,7 +113,9 @@\n    \"Name\": \"c\",\n    \"Image\": \"nginx\",\n    \"Command\": null,\n-   \"Args\": null,\n+   \"Args\": [\n+    \"x\"\n+   ],\n    \"WorkingDir\": \"\",\n    \"Ports\": [\n     {\n"
- change: {/spec/hostNetwork: true, /spec/containers/0/ports/0/hostPort: 80}
  errors:
  - "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n@@ -118,7 +118,7 @@\n    \"Ports\": [\n     {\n      \"Name\": \"\",\n-     \"HostPort\": 0,\n+     \"HostPort\": 80,\n      \"ContainerPort\": 80,\n      \"Protocol\": \"TCP\",\n      \"HostIP\": \"\"\n@@ -197,7 +197,7 @@\n  \"AutomountServiceAccountToken\": null,\n  \"NodeName\": \"\",\n  \"SecurityContext\": {\n-  \"HostNetwork\": false,\n+  \"HostNetwork\": true,\n   \"HostPID\": false,\n   \"HostIPC\": false,\n   \"ShareProcessNamespace\": null,\n"
- from: {/spec/nodeName: "n"}
  change: {/metadata/annotations: {kubernetes.io/config.mirror: x}}
  errors:
  - "metadata.annotations[kubernetes.io/config.mirror]: Forbidden: may not add mirror pod annotation"
status:
- change: {/status: {phase: Running}}
- change: {/status: {containerStatuses: [{name: c, user: {linux: {uid: 0, gid: 0}}, allocatedResourcesStatus: [{name: cpu, resources: [{resourceID: a, health: Healthy}]}]}]}}
- change: {/status: {initContainerStatuses: [{name: i, user: {linux: {uid: -1, gid: 1, supplementalGroups: [2147483648]}}}]}}
  errors:
  - "status.initContainerStatuses[0].user.linux.uid: Invalid value: -1: must be between 0 and 2147483647, inclusive"
  - "status.initContainerStatuses[0].user.linux.supplementalGroups[0]: Invalid value: 2147483648: must be between 0 and 2147483647, inclusive"
- change: {/status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: cpu, resources: [{resourceID: a, health: Fine}, {resourceID: a, health: Unknown, message: ""}]}]}]}}
  errors:
  - "status.containerStatuses[0].allocatedResourcesStatus[0].resources[0].health: Unsupported value: \"Fine\": supported values: \"Healthy\", \"Unhealthy\", \"Unknown\""
  - "status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].message: Required value: must be non-empty if specified"
  - "status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].resourceID: Duplicate value: \"a\""
- change: {/status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: example.com/gpu}, {name: "claim:a"}]}], ephemeralContainerStatuses: [{name: e, allocatedResourcesStatus: [{name: cpu}]}]}}
  errors:
  - "status.containerStatuses[0].allocatedResourcesStatus[0].name: Invalid value: \"example.com/gpu\": must match one of the container's resource requests"
  - "status.containerStatuses[0].allocatedResourcesStatus[1].name: Invalid value: \"claim:a\": must match one of the container's resource claims in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"
  - "status.ephemeralContainerStatuses[0].allocatedResourcesStatus: Forbidden: must not be specified in container status"
- change: {/status: {resourceClaimStatuses: [{name: a, resourceClaimName: A}, {name: a}]}}
  errors:
  - "status.resourceClaimStatuses[0].name: Invalid value: \"a\": must match the name of an entry in `spec.resourceClaims`"
  - "status.resourceClaimStatuses[0].resourceClaimName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
  - "status.resourceClaimStatuses[1].name: Invalid value: \"a\": must match the name of an entry in `spec.resourceClaims`"
  - "status.resourceClaimStatuses[1].name: Duplicate value: \"a\""
- change: {/status: {extendedResourceClaimStatus: {}}}
  errors:
  - "status.extendedResourceClaimStatus.requestMappings: Required value: at least one request mapping is required"
  - "status.extendedResourceClaimStatus.resourceClaimName: Required value"
- change: {/status: {extendedResourceClaimStatus: {resourceClaimName: a, requestMappings: [{containerName: c, resourceName: x, requestName: r}, {containerName: d, resourceName: x, requestName: r}]}}}
  errors:
  - "status.extendedResourceClaimStatus.requestMappings[0].resourceName: Invalid value: \"x\": must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests"
  - "status.extendedResourceClaimStatus.requestMappings[1].containerName: Invalid value: \"d\": must match the name of an entry in spec.initContainers.name or spec.containers.name"
- change: {/status: {nominatedNodeName: A}}
  errors:
  - "status.nominatedNodeName: Invalid value: \"A\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
- from: {/spec/nodeName: "n"}
  change: {/status: {nominatedNodeName: "n"}}
  errors:
  - "status.nominatedNodeName: Forbidden: may not be set on pods that are already bound to a node"
- change: {/status: {podIPs: [{ip: x}]}}
  errors:
  - "status.podIPs[0]: Invalid value: \"x\": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
- change: {/status: {podIPs: [{ip: 1.1.1.1}, {ip: 1.1.1.2}]}}
  errors:
  - "status.podIPs: Invalid value: [{\"IP\":\"1.1.1.1\"},{\"IP\":\"1.1.1.2\"}]: may specify no more than one IP for each IP family"
- change: {/status: {hostIP: 1.1.1.1, hostIPs: [{ip: 1.1.1.2}]}}
  errors:
  - "status.hostIPs[0].ip: Invalid value: \"1.1.1.2\": must be equal to `hostIP`"
- change: {/status: {conditions: [{type: a b, status: 'True'}]}}
  errors:
  - "status.conditions[0].Type: Invalid value: \"a b\": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
- from: {/status: {qosClass: Burstable}}
  change: {/status/qosClass: Guaranteed}
  errors:
  - "status.qosClass: Invalid value: \"Guaranteed\": field is immutable"
- change: {/status/observedGeneration: -1}
  errors:
  - "status.observedGeneration: Invalid value: -1: must be a non-negative integer"
- from: {/spec/restartPolicy: Never, /status: {containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]}}
  change: {/status/containerStatuses/0/state: {running: {}}}
  errors:
  - "status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state"
- from: {/spec/restartPolicy: OnFailure, /status: {containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]}}
  change: {/status/containerStatuses/0/state: {running: {}}}
- kubernetes: "1.37"
  change: {/status/containerStatuses: [{name: c, user: {linux: {uid: 4294967295, gid: 0}}}]}
- kubernetes: "1.37"
  change: {/status/containerStatuses: [{name: c, user: {linux: {uid: 4294967296, gid: 0}}}]}
  errors:
  - "status.containerStatuses[0].user.linux.uid: Invalid value: 4294967296: must be between 0 and 4294967295, inclusive"
- kubernetes: "1.37"
  from:
    /spec/containers/0/resources: {limits: {example.com/gpu: "1"}}
    /status/extendedResourceClaimStatus: {resourceClaimName: e, requestMappings: [{containerName: c, resourceName: example.com/gpu, requestName: r}]}
  change: {/status/containerStatuses: [{name: c, allocatedResourcesStatus: [{name: "claim:e/r"}, {name: "claim:e/s"}]}]}
  errors:
  - "status.containerStatuses[0].allocatedResourcesStatus[1].name: Invalid value: \"claim:e/s\": must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty"
- kubernetes: "1.37"
  change: {/status/podIPs: [{ip: ""}]}
  errors:
  - 'status.podIPs[0]: Invalid value: "": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'
  - 'status.podIPs: Invalid value: [{"IP":""}]: podIP and podIPs must either both be set or both be unset'
ephemeralcontainers:
- change: {/spec/ephemeralContainers: [{name: e, image: i}]}
- from: {/spec/ephemeralContainers: [{name: e, image: i}]}
  change: {/spec/ephemeralContainers: null}
  errors:
  - "spec.ephemeralContainers: Forbidden: existing ephemeral containers \"e\" may not be removed\n"
- from: {/spec/ephemeralContainers: [{name: e, image: 'i:1'}]}
  change: {/spec/ephemeralContainers/0/image: 'j:1'}
  errors:
  - "spec.ephemeralContainers: Forbidden: existing ephemeral containers \"e\" may not be changed\n@@ -1,6 +1,6 @@\n {\n  \"Name\": \"e\",\n- \"Image\": \"i:1\",\n+ \"Image\": \"j:1\",\n  \"Command\": null,\n  \"Args\": null,\n  \"WorkingDir\": \"\",\n"
- change: {/spec/ephemeralContainers: [{name: c, image: i}]}
  errors:
  - "spec.ephemeralContainers[0].name: Duplicate value: \"c\""
- from: {/spec/ephemeralContainers: [{name: e0, image: i, terminationMessagePolicy: File, imagePullPolicy: Always}]}
  change: {/spec/ephemeralContainers/-: {name: e1, image: i, terminationMessagePolicy: File, imagePullPolicy: Always, resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}], ports: [{containerPort: 80}], restartPolicy: Always}}
  errors:
  - "spec.ephemeralContainers[1].ports: Forbidden: cannot be set for an Ephemeral Container"
  - "spec.ephemeralContainers[1].resizePolicy: Forbidden: cannot be set for an Ephemeral Container"
  - "spec.ephemeralContainers[1].restartPolicy: Forbidden: cannot be set for an Ephemeral Container"
- from: {/spec/ephemeralContainers: [{name: e0, image: i, terminationMessagePolicy: File, imagePullPolicy: Always}]}
  change: {/spec/ephemeralContainers: []}
  errors:
  - "spec.ephemeralContainers: Forbidden: existing ephemeral containers \"e0\" may not be removed\n"
- from: {/spec/ephemeralContainers: [{name: e0, image: i, terminationMessagePolicy: File, imagePullPolicy: Always}]}
  change: {/spec/ephemeralContainers/0/image: j}
  errors:
  - "spec.ephemeralContainers: Forbidden: existing ephemeral containers \"e0\" may not be changed\n@@ -1,6 +1,6 @@\n {\n  \"Name\": \"e0\",\n- \"Image\": \"i\",\n+ \"Image\": \"j\",\n  \"Command\": null,\n  \"Args\": null,\n  \"WorkingDir\": \"\",\n"
- from: {/spec/ephemeralContainers: [{name: e0, image: i, terminationMessagePolicy: File, imagePullPolicy: Always}]}
  change: {/spec/ephemeralContainers/-: {name: e0, image: i, terminationMessagePolicy: File, imagePullPolicy: Always, targetContainerName: nope}}
  errors:
  - "spec.ephemeralContainers[1].name: Duplicate value: \"e0\""
  - "spec.ephemeralContainers[1].targetContainerName: Not found: \"nope\""
  - "spec.ephemeralContainers: Forbidden: existing ephemeral containers \"e0\" may not be changed\n@@ -28,5 +28,5 @@\n  \"Stdin\": false,\n  \"StdinOnce\": false,\n  \"TTY\": false,\n- \"TargetContainerName\": \"\"\n+ \"TargetContainerName\": \"nope\"\n }\n"
resize:
- change: {/spec/containers/0/resources/requests/cpu: 200m}
- change: {/spec/containers/0/resources/requests/cpu: '2'}
  errors:
  - "spec.containers[0].resources.requests: Invalid value: \"2\": must be less than or equal to cpu limit of 1"
- change: {/spec/containers/0/resources/requests/cpu: null}
- change: {/spec/containers/0/image: other, /spec/containers/0/imagePullPolicy: Always}
  errors:
  - "spec: Forbidden: only cpu and memory resources are mutable"
- change: {/spec/containers/0/resources: null}
  errors:
  - "spec: Invalid value: \"\": Pod QOS Class may not change as a result of resizing"
  - "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed"
  - "spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed"
- change: {/spec/containers/1: {name: d, image: i}}
  errors:
  - "spec.containers: Forbidden: containers may not be added or removed on resize"
- change: {/spec/containers/0/resources/limits/ephemeral-storage: 1Gi}
  errors:
  - "spec: Forbidden: only cpu and memory resources are mutable"
- from: {/spec/resourceClaims: [{name: a, resourceClaimName: x}], /spec/containers/0/resources/claims: [{name: a}]}
  change: {/spec/containers/0/resources/requests/cpu: 200m}
  errors:
  - "spec: Forbidden: only cpu and memory resources are mutable"
- from: {/spec/resourceClaims: [{name: a, resourceClaimName: x}], /spec/initContainers/0/resources/claims: [{name: a}]}
  change: {/spec/containers/0/resources/requests/cpu: 200m}
  errors:
  - "spec.initContainers[0]: Forbidden: only cpu and memory resources for init or sidecar containers are mutable"
- change: {/spec/nodeSelector: {a: b}}
  errors:
  - "spec: Forbidden: only cpu and memory resources are mutable"
- kubernetes: "1.37"
  from: {/spec/resourceClaims: [{name: a, resourceClaimName: x}], /spec/containers/0/resources/claims: [{name: a}]}
  change: {/spec/containers/0/resources/requests/cpu: 200m}
