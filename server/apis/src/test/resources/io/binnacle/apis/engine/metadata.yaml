an application that creates is no plain creation:
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: a, resourceVersion: x}}, code: 500, has: {message: 'strconv.ParseUint: parsing "x": invalid syntax'}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: a, deletionGracePeriodSeconds: 5, selfLink: /x}}, code: 201, has: {metadata/deletionGracePeriodSeconds: 5, metadata/selfLink: null}}
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: b, deletionGracePeriodSeconds: 5}}, code: 201, has: {metadata/deletionGracePeriodSeconds: null}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/c?fieldManager=one', type: apply, body: {apiVersion: x/y/z, kind: ConfigMap, metadata: {name: c}}, code: 400, has: {message: 'invalid object type: /, Kind='}}

the status of some kinds may be applied where there is nothing:
- {send: 'PATCH /api/v1/namespaces/default/services/a/status?fieldManager=one', type: apply, body: {apiVersion: v1, kind: Service, metadata: {name: a}}, code: 422}
- {send: 'PATCH /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/a/status?fieldManager=one', type: apply, body: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: a}}, code: 422}
- {send: 'PATCH /apis/apps/v1/namespaces/default/deployments/a/status?fieldManager=one', type: apply, body: {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}, code: 404}

a deletion tells the version at which the object went:
- {send: POST /api/v1/namespaces/default/podtemplates, body: {metadata: {name: a}, template: {spec: {containers: [{name: c, image: i}]}}}, code: 201}
- {send: DELETE /api/v1/namespaces/default/podtemplates/a, code: 200, again: false, has: {kind: PodTemplate}}

a scale is checked like any object:
- {send: POST /apis/apps/v1/namespaces/default/deployments, body: {metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}, code: 201}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/web/scale, type: merge, body: {metadata: {finalizers: [nofq]}, spec: {replicas: -1}}, code: 422, has: {message: 'Scale.autoscaling "web" is invalid: [metadata.finalizers[0]: Invalid value: "nofq": name is neither a standard finalizer name nor is it fully qualified, spec.replicas: Invalid value: -1: must be greater than or equal to 0]'}}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/web/scale, type: json, body: [{op: add, path: /metadata, value: {name: web}}], code: 200}

the metadata of a definition may change with its status:
- {send: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions, body: {metadata: {name: xs.e.io}, spec: {group: e.io, scope: Namespaced, names: {plural: xs, kind: X, singular: x}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}, code: 201}
- {send: PATCH /apis/apiextensions.k8s.io/v1/customresourcedefinitions/xs.e.io/status, type: merge, body: {metadata: {labels: {a: b}}}, code: 200, has: {metadata/labels/a: b}}

faults of metadata are told as often as upstream checks it:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {metadata: {labels: {-b: x}}}, code: 422, has: {details/causes/#: 4}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {metadata: {finalizers: [nofq, "-"]}}, code: 422, has: {details/causes/#: 6, details/causes/0/field: metadata.finalizers, details/causes/1/field: 'metadata.finalizers[0]', details/causes/3/field: metadata.finalizers}}
- {send: POST /apis/coordination.k8s.io/v1/namespaces/default/leases, body: {metadata: {name: a}}, code: 201}
- {send: PATCH /apis/coordination.k8s.io/v1/namespaces/default/leases/a, type: merge, body: {metadata: {finalizers: [nofq, "-"]}}, code: 422, has: {details/causes/#: 1}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {metadata: {generateName: X}}, code: 422, has: {details/causes/#: 1, details/causes/0/field: metadata.generateName}}

conditions of requests for certificates are dated:
- {send: POST /apis/certificates.k8s.io/v1/certificatesigningrequests, body: {metadata: {name: a}, spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1VUQ0NBVGtDQVFBd0RERUtNQWdHQTFVRUF3d0JlRENDQVNJd0RRWUpLb1pJaHZjTkFRRUJCUUFEZ2dFUApBRENDQVFvQ2dnRUJBTUJjRVF3TVRLakd5b3BzVVlpcEMyU0s0R0F4eE9yZ0NwSGJ0aWt6VG00VjlwdHVtNkJLCk16VmpqWkowTVlLWjhKY3k5a0cxWU9GeXdOeElISmlQNGloV3dLVkZXcmtuRHBWTW56SGJac0tZdFJqSVo1VEsKb1JnQU1QZEZNRTZkZ2REcVRKM3FDaGNuTG4yZ2lhRUticThvN0FLVGVOQm1NempJd3JWNUxHV3dJa1BpYkNPdAo4MjByWjF4MWdiMlR4QU1NNVBFeDdoa3cwZmkzRW9tbkExSGN6TWlya2c4bEhiMU5OMG9FUHUzeTVxMWZLQmZMCjloNU1FKy9hdzhCcEZRUW9tL1pydURUMWplbDZuUk44dnF3NnZzWGd3YUFhQmhndm1qRktrMmRSNjJGZDVML1EKOTZwTHl1UDZKQ0ZmcE9RNThRL0UvUUYxdFd6bC9sMnE1YzBDQXdFQUFhQUFNQTBHQ1NxR1NJYjNEUUVCQ3dVQQpBNElCQVFBajVLaUZZbjZuMk1UcjhZVzg5cEIxMWtraGJEMDF6SXBidzRjaFNnUGh5c2hRK20rYmN5Rkc2RzByCmxkRWFHSWZ4VTJTdXk3S0hjU2tWbFBxUVB4M0UzMXVERFdkeW51VXNybitybzBlbDBjcjdob3ZocHl3WGVjSFgKdmlIcXpxbnFkK1hOWk5YM05SbG5LanZzQlVQUlpTY3d5Y05rbUEweGYrRmpNQ0pmWkFhU2dOeUVmQWt1cnliRQpldFlYK0NHZUNOdnlMVDhRU04zY1JMc1diRWxPWWNZWkNHL29SQW90L1pXczZ4QUliTFRIeFR2Ymx5T2tkV1U5CnZwSlJadTR3NXdUZ1VnalJ4dW5BZGxqYzdydGkxWWRLNkFRYkdlSnIwRzN1amh1cWc2MmRwRVY1cjJjNWV3bkoKZXJSVWJ2dDgwd0l0aDA3UWlsc1F3eS9abmRTZQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K, signerName: ex.io/s, usages: [digital signature]}}, code: 201}
- {send: PATCH /apis/certificates.k8s.io/v1/certificatesigningrequests/a/status, type: merge, body: {status: {conditions: [{type: Failed, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}]}}, code: 200, has: {status/conditions/0/lastTransitionTime: "2020-01-01T00:00:00Z"}}
- {send: PATCH /apis/certificates.k8s.io/v1/certificatesigningrequests/a/status, type: merge, body: {status: {conditions: [{type: Failed, status: "True", lastUpdateTime: "2020-01-02T00:00:00Z"}]}}, code: 200, has: {status/conditions/0/lastTransitionTime: "2020-01-01T00:00:00Z", status/conditions/0/lastUpdateTime: "2020-01-02T00:00:00Z"}}

a patched scale needs its name before anything else:
- {send: POST /apis/apps/v1/namespaces/default/deployments, body: {metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}, code: 201}
- {send: PATCH /apis/apps/v1/namespaces/default/deployments/web/scale, type: strategic, body: {metadata: null, spec: {replicas: -1}}, code: 400, has: {message: 'the name of the object (web based on URL) was undeterminable: name must be provided'}}

a service that becomes a name alone hides its policy, but not who managed it:
- {send: 'PATCH /api/v1/namespaces/default/services/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {externalName: x.y, internalTrafficPolicy: Local, ports: [{port: 80}]}}, code: 201, has: {spec/internalTrafficPolicy: Local}}
- {send: 'PATCH /api/v1/namespaces/default/services/a?fieldManager=two', type: apply, body: {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: ExternalName}}, code: 200, has: {spec/internalTrafficPolicy: null, 'metadata/managedFields/0/fieldsV1/f:spec/f:internalTrafficPolicy': {}}}

a service that is a name alone has no policy, but not any that there is none of:
- {send: POST /api/v1/namespaces/default/services, body: {metadata: {name: a}, spec: {type: ExternalName, externalName: x.y, internalTrafficPolicy: Local}}, code: 201, has: {spec/internalTrafficPolicy: null}}
- {send: POST /api/v1/namespaces/default/services, body: {metadata: {name: b}, spec: {type: ExternalName, externalName: x.y, internalTrafficPolicy: Some}}, code: 422, has: {message: 'Service "b" is invalid: spec.internalTrafficPolicy: Unsupported value: "Some": supported values: "Cluster", "Local"'}}
- {send: POST /api/v1/namespaces/default/services, body: {metadata: {name: b}, spec: {type: ExternalName, externalName: x.y, internalTrafficPolicy: ""}}, code: 422, has: {message: 'Service "b" is invalid: spec.internalTrafficPolicy: Unsupported value: "": supported values: "Cluster", "Local"'}}

faults of a kind stand between those of its metadata where it is first checked as new:
- {send: POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles, body: {metadata: {name: a}}, code: 201}
- {send: PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles/a, type: merge, body: {metadata: {labels: {-b: x}}, rules: [{verbs: [], apiGroups: [""], resources: [pods]}]}, code: 422, has: {details/causes/#: 5, details/causes/2/field: metadata.labels, details/causes/3/field: 'rules[0].verbs', details/causes/4/field: metadata.labels}}

what has no key cannot be taken over by an application:
- {send: POST /api/v1/namespaces/default/serviceaccounts, body: {metadata: {name: a, managedFields: [{}]}, secrets: [{}]}, code: 201}
- {send: PATCH /api/v1/namespaces/default/serviceaccounts/a, type: merge, body: {metadata: {managedFields: [{}]}}, code: 200, has: {metadata/managedFields: null}}
- {send: 'PATCH /api/v1/namespaces/default/serviceaccounts/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}, code: 500, has: {message: 'failed to create manager for existing fields: failed to convert new object (default/a; /v1, Kind=ServiceAccount) to smd typed: .secrets: element 0: associative list with keys has an element that omits all key fields ["name"] (and doesn''t have default values for any key fields)'}}
