# Requests that are sent one after the other, with the answers of kube-apiserver 1.36.3. The README beside controls.txt in
# admission-plugins tells how they are recorded.

- what: a namespace without labels
  send: POST /api/v1/namespaces
  body: {metadata: {name: plain}}
  answer: {"code": 201}

- what: a namespace with a level
  send: POST /api/v1/namespaces
  body: {metadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}}
  answer: {"code": 201}

- what: a namespace with a level that does not exist
  send: POST /api/v1/namespaces
  body: {metadata: {name: wrong, labels: {pod-security.kubernetes.io/enforce: Baseline}}}
  answer: {"code": 422, "message": "Namespace \"wrong\" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: \"Baseline\": must be one of privileged, baseline, restricted", "details": {"name": "wrong", "kind": "Namespace", "causes": [{"reason": "FieldValueInvalid", "message": "Invalid value: \"Baseline\": must be one of privileged, baseline, restricted", "field": "metadata.labels[pod-security.kubernetes.io/enforce]"}]}}

- what: a namespace in which every label is wrong
  send: POST /api/v1/namespaces
  body: {metadata: {name: wrong, labels: {pod-security.kubernetes.io/enforce: strict, pod-security.kubernetes.io/enforce-version: v1.01, pod-security.kubernetes.io/audit: '', pod-security.kubernetes.io/audit-version: v2.0, pod-security.kubernetes.io/warn: all, pod-security.kubernetes.io/warn-version: '1.30'}}}
  answer: {"code": 422, "message": "Namespace \"wrong\" is invalid: [metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: \"strict\": must be one of privileged, baseline, restricted, metadata.labels[pod-security.kubernetes.io/enforce-version]: Invalid value: \"v1.01\": must be \"latest\" or \"v1.x\", metadata.labels[pod-security.kubernetes.io/audit]: Invalid value: \"\": must be one of privileged, baseline, restricted, metadata.labels[pod-security.kubernetes.io/audit-version]: Invalid value: \"v2.0\": must be \"latest\" or \"v1.x\", metadata.labels[pod-security.kubernetes.io/warn]: Invalid value: \"all\": must be one of privileged, baseline, restricted, metadata.labels[pod-security.kubernetes.io/warn-version]: Invalid value: \"1.30\": must be \"latest\" or \"v1.x\"]", "details": {"name": "wrong", "kind": "Namespace", "causes": [{"reason": "FieldValueInvalid", "message": "Invalid value: \"strict\": must be one of privileged, baseline, restricted", "field": "metadata.labels[pod-security.kubernetes.io/enforce]"}, {"reason": "FieldValueInvalid", "message": "Invalid value: \"v1.01\": must be \"latest\" or \"v1.x\"", "field": "metadata.labels[pod-security.kubernetes.io/enforce-version]"}, {"reason": "FieldValueInvalid", "message": "Invalid value: \"\": must be one of privileged, baseline, restricted", "field": "metadata.labels[pod-security.kubernetes.io/audit]"}, {"reason": "FieldValueInvalid", "message": "Invalid value: \"v2.0\": must be \"latest\" or \"v1.x\"", "field": "metadata.labels[pod-security.kubernetes.io/audit-version]"}, {"reason": "FieldValueInvalid", "message": "Invalid value: \"all\": must be one of privileged, baseline, restricted", "field": "metadata.labels[pod-security.kubernetes.io/warn]"}, {"reason": "FieldValueInvalid", "message": "Invalid value: \"1.30\": must be \"latest\" or \"v1.x\"", "field": "metadata.labels[pod-security.kubernetes.io/warn-version]"}]}}

- what: labels that are not upstream's are ignored
  send: POST /api/v1/namespaces?dryRun=All
  body: {metadata: {name: wrong, labels: {pod-security.kubernetes.io/enforced: strict}}}
  answer: {"code": 201}

- what: labels of an exempt namespace
  send: POST /api/v1/namespaces
  body: {metadata: {name: exempt, labels: {pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/audit: restricted, pod-security.kubernetes.io/audit-version: v1.30}}}
  answer: {"code": 201, "warnings": ["namespace \\\"exempt\\\" is exempt from Pod Security, and the policy (enforce=baseline:latest, audit=restricted:v1.30) will be ignored"]}

- what: labels of an exempt namespace that change nothing
  send: POST /api/v1/namespaces?dryRun=All
  body: {metadata: {name: exempt2, labels: {pod-security.kubernetes.io/warn: baseline}}}
  answer: {"code": 201}

- what: a pod that violates the default for warnings
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: a}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a pod that violates no default
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: b}, spec: {containers: [{name: c, image: i}]}}
  answer: {"code": 201}

- what: another pod like that
  send: POST /api/v1/namespaces/plain/pods
  body: {metadata: {name: c}, spec: {containers: [{name: c, image: i}]}}
  answer: {"code": 201}

- what: a pod that is refused
  send: POST /api/v1/namespaces/strict/pods
  body: {metadata: {name: a}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}
  answer: {"code": 403, "message": "pods \"a\" is forbidden: violates PodSecurity \"restricted:latest\": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container \"c\" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container \"c\" must set securityContext.capabilities.drop=[\"ALL\"]), runAsNonRoot != true (pod or container \"c\" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container \"c\" must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\")", "details": {"name": "a", "kind": "pods"}}

- what: a pod whose name is generated
  send: POST /api/v1/namespaces/strict/pods
  body: {metadata: {generateName: a-}, spec: {hostPID: true, hostUsers: true, securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: i, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  answer: {"code": 403, "message": "pods \"a-xxxxx\" is forbidden: violates PodSecurity \"restricted:latest\": host namespaces (hostPID=true)", "details": {"name": "a-xxxxx", "kind": "pods"}}

- what: a dry run
  send: POST /api/v1/namespaces/strict/pods?dryRun=All
  body: {metadata: {name: a}, spec: {hostPID: true, securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: i, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  answer: {"code": 403, "message": "pods \"a\" is forbidden: violates PodSecurity \"restricted:latest\": host namespaces (hostPID=true)", "details": {"name": "a", "kind": "pods"}}

- what: a volume without a type is an emptyDir
  send: POST /api/v1/namespaces/strict/pods
  body: {metadata: {name: good}, spec: {volumes: [{name: v}], securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: i, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  answer: {"code": 201}

- what: the old annotation of AppArmor sets the field
  send: POST /api/v1/namespaces/strict/pods
  body: {metadata: {name: a, annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}, spec: {securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: i, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  answer: {"code": 403, "message": "pods \"a\" is forbidden: violates PodSecurity \"restricted:latest\": forbidden AppArmor profiles (container \"c\" and annotation must not set AppArmor profile type to \"Unconfined\", \"container.apparmor.security.beta.kubernetes.io/c=\"unconfined\"\")", "details": {"name": "a", "kind": "pods"}, "warnings": ["metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]: deprecated since v1.30; use the \\\"appArmorProfile\\\" field instead"]}

- what: an exempt user
  send: POST /api/v1/namespaces/strict/pods
  with: {Impersonate-User: trusted, Impersonate-Group: system:masters}
  body: {metadata: {name: of-trusted}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}
  answer: {"code": 201}

- what: an exempt namespace
  send: POST /api/v1/namespaces/exempt/pods
  body: {metadata: {name: a}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}
  answer: {"code": 201}

- what: a RuntimeClass
  send: POST /apis/node.k8s.io/v1/runtimeclasses
  body: {metadata: {name: sandboxed}, handler: h}
  answer: {"code": 201}

- what: an exempt RuntimeClass
  send: POST /api/v1/namespaces/strict/pods
  body: {metadata: {name: sandboxed}, spec: {runtimeClassName: sandboxed, hostNetwork: true, containers: [{name: c, image: i}]}}
  answer: {"code": 201}

- what: a namespace for controllers
  send: POST /api/v1/namespaces
  body: {metadata: {name: based, labels: {pod-security.kubernetes.io/enforce: baseline}}}
  answer: {"code": 201}

- what: a Deployment is created with a warning
  send: POST /apis/apps/v1/namespaces/based/deployments
  body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: a}}, template: {metadata: {labels: {a: a}}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a ReplicaSet
  send: POST /apis/apps/v1/namespaces/based/replicasets
  body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: a}}, template: {metadata: {labels: {a: a}}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a StatefulSet
  send: POST /apis/apps/v1/namespaces/based/statefulsets
  body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: a}}, template: {metadata: {labels: {a: a}}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a DaemonSet
  send: POST /apis/apps/v1/namespaces/based/daemonsets
  body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: a}}, template: {metadata: {labels: {a: a}}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a Job
  send: POST /apis/batch/v1/namespaces/based/jobs
  body: {metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a CronJob
  send: POST /apis/batch/v1/namespaces/based/cronjobs
  body: {metadata: {name: a}, spec: {schedule: '* * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, hostNetwork: true, containers: [{name: c, image: i}]}}}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a ReplicationController
  send: POST /api/v1/namespaces/based/replicationcontrollers
  body: {metadata: {name: a}, spec: {selector: {a: a}, template: {metadata: {labels: {a: a}}, spec: {hostNetwork: true, containers: [{name: c, image: i}]}}}}
  answer: {"code": 201, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: a PodTemplate
  send: POST /api/v1/namespaces/based/podtemplates
  body: {metadata: {name: a}, template: {spec: {runtimeClassName: sandboxed, hostNetwork: true, containers: [{name: c, image: i}]}}}
  answer: {"code": 201}

# An update is evaluated again after a conflict, so that only creations are counted for certain.
- what: the counters
  send: GET /metrics
  answer: {"code": 200, "metrics": ["pod_security_evaluations_total decision=allow mode=enforce policy_level=privileged policy_version=latest request_operation=create resource=pod subresource= 3", "pod_security_evaluations_total decision=allow mode=enforce policy_level=privileged policy_version=latest request_operation=update resource=pod subresource= 0", "pod_security_evaluations_total decision=allow mode=enforce policy_level=restricted policy_version=latest request_operation=create resource=pod subresource= 1", "pod_security_evaluations_total decision=deny mode=enforce policy_level=restricted policy_version=latest request_operation=create resource=pod subresource= 4", "pod_security_evaluations_total decision=deny mode=warn policy_level=baseline policy_version=latest request_operation=create resource=controller subresource= 7", "pod_security_evaluations_total decision=deny mode=warn policy_level=baseline policy_version=latest request_operation=create resource=pod subresource= 1", "pod_security_exemptions_total request_operation=create resource=controller subresource= 1", "pod_security_exemptions_total request_operation=create resource=pod subresource= 3", "pod_security_exemptions_total request_operation=update resource=controller subresource= 0", "pod_security_exemptions_total request_operation=update resource=pod subresource= 0"]}

- what: a Deployment is changed with a warning
  send: PATCH /apis/apps/v1/namespaces/based/deployments/a
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 2}}
  answer: {"code": 200, "warnings": ["would violate PodSecurity \\\"baseline:latest\\\": host namespaces (hostNetwork=true)"]}

- what: the scale of a Deployment is not checked
  send: PATCH /apis/apps/v1/namespaces/based/deployments/a/scale
  with: {Content-Type: application/merge-patch+json}
  body: {spec: {replicas: 3}}
  answer: {"code": 200}

- what: labels of a pod that violates the level may change
  send: PATCH /api/v1/namespaces/strict/pods/of-trusted
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: a}}}
  answer: {"code": 200}

- what: its image may not
  send: PATCH /api/v1/namespaces/strict/pods/of-trusted
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: c, image: j}]}}
  answer: {"code": 403, "message": "pods \"of-trusted\" is forbidden: violates PodSecurity \"restricted:latest\": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container \"c\" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container \"c\" must set securityContext.capabilities.drop=[\"ALL\"]), runAsNonRoot != true (pod or container \"c\" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container \"c\" must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\")", "details": {"name": "of-trusted", "kind": "pods"}}

- what: its status may change
  send: PATCH /api/v1/namespaces/strict/pods/of-trusted/status
  with: {Content-Type: application/merge-patch+json}
  body: {status: {phase: Running}}
  answer: {"code": 200}

- what: it may be bound to a node
  send: POST /api/v1/namespaces/strict/pods/of-trusted/binding
  body: {metadata: {name: of-trusted}, target: {kind: Node, name: west}}
  answer: {"code": 201}

- what: its resources may change
  send: PATCH /api/v1/namespaces/strict/pods/of-trusted/resize?dryRun=All
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {containers: [{name: c, resources: {}}]}}
  answer: {"code": 200}

- what: an ephemeral container that violates the level
  send: PATCH /api/v1/namespaces/strict/pods/good/ephemeralcontainers
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {ephemeralContainers: [{name: debug, image: d}]}}
  answer: {"code": 403, "message": "pods \"good\" is forbidden: violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false (container \"debug\" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container \"debug\" must set securityContext.capabilities.drop=[\"ALL\"])", "details": {"name": "good", "kind": "pods"}}

- what: an ephemeral container that does not
  send: PATCH /api/v1/namespaces/strict/pods/good/ephemeralcontainers
  with: {Content-Type: application/strategic-merge-patch+json}
  body: {spec: {ephemeralContainers: [{name: debug, image: d, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  answer: {"code": 200}

- what: a stricter level, with pods that violate it
  send: PATCH /api/v1/namespaces/plain
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.20}}}
  answer: {"code": 200, "warnings": ["existing pods in namespace \\\"plain\\\" violate the new PodSecurity enforce level \\\"restricted:v1.20\\\"", "a: host namespaces, allowPrivilegeEscalation != false, runAsNonRoot != true, seccompProfile", "b (and 1 other pod): allowPrivilegeEscalation != false, runAsNonRoot != true, seccompProfile"]}

- what: other labels do not repeat the warnings
  send: PATCH /api/v1/namespaces/plain
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {a: a}}}
  answer: {"code": 200}

- what: a wrong label is refused
  send: PATCH /api/v1/namespaces/plain
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/warn: nothing}}}
  answer: {"code": 422, "message": "Namespace \"plain\" is invalid: metadata.labels[pod-security.kubernetes.io/warn]: Invalid value: \"nothing\": must be one of privileged, baseline, restricted", "details": {"name": "plain", "kind": "Namespace", "causes": [{"reason": "FieldValueInvalid", "message": "Invalid value: \"nothing\": must be one of privileged, baseline, restricted", "field": "metadata.labels[pod-security.kubernetes.io/warn]"}]}}

- what: another version, in a dry run
  send: PATCH /api/v1/namespaces/plain?dryRun=All
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/enforce-version: latest}}}
  answer: {"code": 200, "warnings": ["existing pods in namespace \\\"plain\\\" violate the new PodSecurity enforce level \\\"restricted:latest\\\"", "a: host namespaces, allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile", "b (and 1 other pod): allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile"]}

- what: a more permissive level of the same version
  send: PATCH /api/v1/namespaces/plain
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}
  answer: {"code": 200}

- what: stricter labels of an exempt namespace
  send: PATCH /api/v1/namespaces/exempt
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}
  answer: {"code": 200, "warnings": ["namespace \\\"exempt\\\" is exempt from Pod Security, and the policy (enforce=restricted:latest, audit=restricted:v1.30) will be ignored"]}

- what: pods with an exempt RuntimeClass are not named
  send: PATCH /api/v1/namespaces/strict
  with: {Content-Type: application/merge-patch+json}
  body: {metadata: {labels: {pod-security.kubernetes.io/enforce-version: v1.36}}}
  answer: {"code": 200, "warnings": ["existing pods in namespace \\\"strict\\\" violate the new PodSecurity enforce level \\\"restricted:v1.36\\\"", "of-trusted: host namespaces, allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile"]}
