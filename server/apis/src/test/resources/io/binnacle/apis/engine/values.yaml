bytes that are written otherwise are the same bytes:
- send: POST /api/v1/namespaces/default/secrets
  body: {metadata: {name: a}, immutable: true, data: {bits: YWJ=, lines: "YWJj\nZGVm\n", none: null}}
  code: 201
  has: {data/bits: YWI=, data/lines: YWJjZGVm, data/none: ""}
- {send: PATCH /api/v1/namespaces/default/secrets/a, type: merge, body: {data: {bits: "YWI=\n"}}, code: 200, again: true}
- {send: PATCH /api/v1/namespaces/default/secrets/a, type: strategic, body: {data: {bits: "YWJ="}}, code: 200, again: true}
- {send: 'PATCH /api/v1/namespaces/default/secrets/a', type: json, body: [{op: replace, path: /data/bits, value: "YW\nI="}], code: 200, again: true}
- {send: PATCH /api/v1/namespaces/default/secrets/a, type: merge, body: {data: {bits: YWM=}}, code: 422}

an applier that writes the same bytes otherwise changes nothing:
- {send: 'PATCH /api/v1/namespaces/default/secrets/a?fieldManager=one', type: apply, body: &secret {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: "YWJj\nZGVm\n"}}, code: 201, has: {data/a: YWJjZGVm}}
- {send: 'PATCH /api/v1/namespaces/default/secrets/a?fieldManager=one', type: apply, body: *secret, code: 200, again: true}

bytes of other kinds are kept in one way too:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, binaryData: {a: "YWJ=\n"}}, code: 201, has: {binaryData/a: YWI=}}
- send: POST /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
  body: {metadata: {name: a}, webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://a.b", caBundle: "Cg==\n"}}]}
  code: 201
  has: {webhooks/0/clientConfig/caBundle: Cg==}

a claim that asks for the same amount in other words has not changed:
- &claim {send: POST /api/v1/namespaces/default/persistentvolumeclaims, body: {metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "2Gi "}}}}, code: 201, has: {spec/resources/requests/storage: 2Gi}}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {}, code: 200, again: false}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {spec: {resources: {requests: {storage: 2048Mi}}}}, code: 200, again: true}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {spec: {resources: {requests: {storage: 2147483648}}}}, code: 200, again: false, has: {spec/resources/requests/storage: "2147483648"}}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {spec: {resources: {requests: {storage: 1Gi}}}}, code: 422}

a pod whose limits are written otherwise has not changed:
- {send: POST /api/v1/namespaces/default/pods, body: {metadata: {name: a}, spec: {containers: [{name: c, image: i, resources: {limits: {memory: 2Gi, cpu: "1"}}}]}}, code: 201, has: {metadata/generation: 1}}
- {send: PATCH /api/v1/namespaces/default/pods/a, type: strategic, body: {spec: {containers: [{name: c, resources: {limits: {memory: "2147483648"}}}]}}, code: 200, again: false, has: {metadata/generation: 1, spec/containers/0/resources/limits/memory: "2147483648"}}
- {send: PATCH /api/v1/namespaces/default/pods/a, type: strategic, body: {spec: {containers: [{name: c, resources: {limits: {memory: 3Gi}}}]}}, code: 422}

a template whose limits are written otherwise has not changed:
- {send: POST /apis/batch/v1/namespaces/default/jobs, body: {metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i, resources: {limits: {memory: 2Gi}}}]}}}}, code: 201}
- {send: PATCH /apis/batch/v1/namespaces/default/jobs/a, type: strategic, body: {spec: {template: {spec: {containers: [{name: c, resources: {limits: {memory: 2147483648}}}]}}}}, code: 200, again: false, has: {metadata/generation: 1}}
- {send: POST /apis/apps/v1/namespaces/default/deployments, body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i, resources: {limits: {memory: 2Gi}}}]}}}}, code: 201}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/a, type: strategic, body: {spec: {template: {spec: {containers: [{name: c, resources: {limits: {memory: 2147483648}}}]}}}}, code: 200, again: false, has: {metadata/generation: 1}}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/a, type: strategic, body: {spec: {template: {spec: {containers: [{name: c, resources: {limits: {memory: 1Gi}}}]}}}}, code: 200, has: {metadata/generation: 2}}

what is kept as JSON keeps its numbers:
- send: POST /apis/apps/v1/namespaces/default/controllerrevisions
  body: '{"metadata":{"name":"a"},"revision":1,"data":{"e":[1e3],"id":12345678901234567890,"share":1.50}}'
  code: 201
  has: {data/json: &data '{"e":[1e3],"id":12345678901234567890,"share":1.50}'}
- {send: GET /apis/apps/v1/namespaces/default/controllerrevisions/a, code: 200, has: {data/json: *data}}
- {send: PATCH /apis/apps/v1/namespaces/default/controllerrevisions/a, type: merge, body: '{"data":{"id":12345678901234567890}}', code: 200, again: true}
- {send: PATCH /apis/apps/v1/namespaces/default/controllerrevisions/a, type: merge, body: '{"data":{"id":12345678901234567891}}', code: 422}
- send: POST /apis/resource.k8s.io/v1/namespaces/default/resourceclaims
  body: '{"metadata":{"name":"a"},"spec":{"devices":{"config":[{"opaque":{"driver":"a.b","parameters":{"share":1.50}}}]}}}'
  code: 201
  has: {spec/devices/config/0/opaque/parameters/json: '{"share":1.50}'}

whole numbers are whole in YAML whatever their form, and in JSON only when they look so:
- &pod {send: POST /api/v1/namespaces/default/pods, type: yaml, body: "{metadata: {name: a}, spec: {containers: [{name: c, image: i, ports: [{containerPort: 80.0}, {containerPort: 8.1e1}], resources: {limits: {cpu: 1e3}}}]}}", code: 201, has: {spec/containers/0/ports/0/containerPort: 80, spec/containers/0/ports/1/containerPort: 81, spec/containers/0/resources/limits/cpu: 1k}}
- {send: POST /api/v1/namespaces/default/pods, body: '{"metadata":{"name":"b"},"spec":{"containers":[{"name":"c","image":"i","ports":[{"containerPort":8e1}]}]}}', code: 400, has: {message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number 8e1 into Go struct field ContainerPort.spec.containers.ports.containerPort of type int32'}}
- {send: DELETE /api/v1/namespaces/default/pods/a, type: yaml, body: 'gracePeriodSeconds: 0.0', code: 200}
- {send: POST /apis/apps/v1/namespaces/default/replicasets, body: {metadata: {name: a}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}, code: 201}
- {send: PATCH /apis/apps/v1/namespaces/default/replicasets/a, type: strategic, body: '{"spec":{"replicas":3.0}}', code: 200, has: {spec/replicas: 3}}
- {send: 'PATCH /apis/apps/v1/namespaces/default/replicasets/a?fieldManager=one', type: apply, body: '{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":"a"},"spec":{"minReadySeconds":4e0}}', code: 200, has: {spec/minReadySeconds: 4}}

messages name the structs that Go embeds:
- {send: POST /api/v1/namespaces/default/pods, body: {metadata: {name: a}, spec: {volumes: [{name: v, hostPath: {path: 1}}], containers: []}}, code: 400, has: {message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field HostPathVolumeSource.spec.volumes.VolumeSource.hostPath.path of type string'}}
- {send: POST /api/v1/namespaces/default/pods, body: {metadata: {name: a}, spec: {containers: [{name: c, livenessProbe: {httpGet: {path: 1}}}]}}, code: 400, has: {message: 'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal number into Go struct field HTTPGetAction.spec.containers.livenessProbe.ProbeHandler.httpGet.path of type string'}}
- {send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies, body: {metadata: {name: a}, spec: {matchConstraints: {resourceRules: [{apiGroups: 1}]}}}, code: 400, has: {message: 'ValidatingAdmissionPolicy in version "v1" cannot be handled as a ValidatingAdmissionPolicy: json: cannot unmarshal number into Go struct field NamedRuleWithOperations.spec.matchConstraints.resourceRules.RuleWithOperations.Rule.apiGroups of type []string'}}

what is not there is not found, whatever uid it should have:
- {send: PUT /api/v1/namespaces/default/configmaps/none, body: {metadata: {name: none, uid: x}}, code: 404, has: {message: 'configmaps "none" not found'}}
- {send: PUT /apis/coordination.k8s.io/v1/namespaces/default/leases/none, body: {metadata: {name: none, uid: x}}, code: 409}
- {send: GET /api/v1/namespaces/default/services/none/proxy/, code: 404, has: {message: 'services "none" not found'}}
