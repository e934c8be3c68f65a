what a merge patch leaves without a version has no members either:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, data: {x: "y"}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {apiVersion: null}, code: 400, has: {message: 'the name of the object (a based on URL) was undeterminable: name must be provided'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: json, body: [{op: remove, path: /apiVersion}], code: 400}
- send: PATCH /api/v1/namespaces/default/configmaps/a
  type: merge
  body: {apiVersion: null, kind: Nope}
  code: 422
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {kind: null}, code: 200}

a strategic merge patch may say any type:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, data: {x: "y"}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {kind: Nope, apiVersion: x/y/z}, code: 200, has: {kind: ConfigMap, apiVersion: v1, data/x: "y"}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {apiVersion: 1}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[apiVersion:1]": cannot convert int64 to string'}}

what a strategic merge patch makes is read without its text:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, data: {x: "y"}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {metadata: {labels: {a: [1]}}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[labels:map[a:[1]]]]": unrecognized type: string'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {metadata: {labels: x}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[labels:x]]": cannot restore map from string'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {metadata: {ownerReferences: [1]}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[ownerReferences:[1]]]": cannot restore struct from: int64'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {metadata: {ownerReferences: x}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[ownerReferences:x]]": cannot restore slice from string'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {metadata: {generation: 1.5}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[generation:1.5]]": cannot convert float64 to int64'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {immutable: x}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[immutable:x]": unrecognized type: bool'}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: strategic, body: {binaryData: {a: '?'}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[binaryData:map[a:?]]": error decoding from json: illegal base64 data at input byte 0'}}

bytes may be numbers:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}, binaryData: {x: [1, 2]}}, code: 201, has: {binaryData/x: AQI=}}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {binaryData: {x: []}}, code: 200, has: {binaryData/x: ""}}
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: b}, binaryData: {x: [300]}}, code: 400, has: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number 300 into Go struct field ConfigMap.binaryData of type uint8'}}

the first fault of a document is told:
- {send: POST /api/v1/namespaces/default/configmaps, body: '{"data":1,"metadata":{"labels":1}}', code: 400, has: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type map[string]string'}}
- {send: POST /api/v1/namespaces/default/configmaps, body: '{"metadata":{"labels":1},"data":1}', code: 400, has: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type map[string]string'}}
- {send: POST /api/v1/namespaces/default/configmaps, body: '{"data":1,"kind":1}', code: 400, has: {message: 'the object provided is unrecognized (must be of type ConfigMap): couldn''t get version/kind; json parse error: json: cannot unmarshal number into Go struct field .kind of type string ({"data":1,"kind":1})'}}
- {send: POST /api/v1/namespaces/default/configmaps, body: '{"apiVersion":"x/y/z"}', code: 400, has: {message: 'the object provided is unrecognized (must be of type ConfigMap): unexpected GroupVersion string: x/y/z ({"apiVersion":"x/y/z"})'}}

that there is nothing to patch is told before what is wrong with the patch:
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: '{', code: 404}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: json, body: '{}', code: 404}
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: '{', code: 400}

messages show what a patch touched in the order of names:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a, annotations: {z: "1", b: "2"}}, data: {x: "y"}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: merge, body: {metadata: {uid: "", managedFields: null, creationTimestamp: null, resourceVersion: null}, data: 1}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"v1\",\"data\":1,\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{\"b\":\"2\",\"z\":\"1\"},\"name\":\"a\",\"namespace\":\"default\",\"uid\":\"\"}}": json: cannot unmarshal number into Go struct field ConfigMap.data of type map[string]string'}}

lists and maps that are always written come back as null when they are empty:
- {send: POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles, body: {metadata: {name: a}, rules: []}, code: 201, has: {rules: null}}
- {send: POST /apis/discovery.k8s.io/v1/namespaces/default/endpointslices, body: {metadata: {name: a}, addressType: IPv4, endpoints: []}, code: 201, has: {endpoints: null, ports: null, metadata/generation: 1}}
- {send: PATCH /apis/discovery.k8s.io/v1/namespaces/default/endpointslices/a, type: merge, body: {endpoints: [], ports: []}, code: 200, has: {metadata/generation: 1}}
- {send: 'POST /api/v1/namespaces/default/limitranges?dryRun=All', body: {metadata: {name: a}, spec: {limits: []}}, code: 201, has: {spec/limits: null}}

patches that nobody validates are read by another decoder:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}}, code: 201}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: merge, body: '{', code: 400, has: {message: Invalid JSON Patch}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: merge, body: '1', code: 400, has: {message: Invalid JSON Patch}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: merge, body: '[1]', code: 422}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Warn', type: merge, body: '[1]', code: 400, has: {message: 'error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}'}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: json, body: '{}', code: 400, has: {message: 'json: cannot unmarshal object into Go value of type jsonpatch.Patch'}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: json, body: '[1]', code: 400, has: {message: 'json: cannot unmarshal number into Go value of type jsonpatch.Operation'}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: json, body: '[{"op":1}]', code: 422, has: {message: the server rejected our request due to an error in our request}}
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldValidation=Ignore', type: json, body: '{', code: 400, has: {message: unexpected end of JSON input}}

times and numbers that are none say where they stand, but not in what is read without its text:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a, creationTimestamp: 5}}, code: 400, has: {message: 'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ObjectMeta.metadata.creationTimestamp of type string'}}
- {send: POST /api/v1/namespaces/default/services, body: {metadata: {name: a}, spec: {ports: [{port: 1.5}]}}, code: 400, has: {message: 'Service in version "v1" cannot be handled as a Service: json: cannot unmarshal number 1.5 into Go struct field ServicePort.spec.ports.port of type int32'}}
- {send: POST /api/v1/namespaces/default/services, body: {metadata: {name: a}, spec: {ports: [{port: 80}]}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/services/a, type: strategic, body: {spec: {ports: [{port: 80, targetPort: true}]}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[spec:map[ports:[map[port:80 targetPort:true]]]]": json: cannot unmarshal bool into Go value of type int32'}}
- {send: PATCH /api/v1/namespaces/default/services/a, type: strategic, body: {metadata: {creationTimestamp: 5}}, code: 422, has: {message: ' "" is invalid: patch: Invalid value: "map[metadata:map[creationTimestamp:5]]": json: cannot unmarshal number into Go value of type string'}}

what is no object says of no type that it is:
- {send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: a}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/configmaps/a, type: json, body: [{op: replace, path: "", value: []}], code: 422, has: {message: ' "" is invalid: patch: Invalid value: "[]": couldn''t get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }'}}

another namespace is told before no name:
- {send: 'PATCH /api/v1/namespaces/default/configmaps/a?fieldManager=one', type: apply, body: {apiVersion: v1, kind: ConfigMap, metadata: {namespace: other}}, code: 400, has: {message: the namespace of the provided object does not match the namespace sent on the request}}
