what the type does not have cannot be applied:
- {apply: one, object: {other: 1}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .other: field not declared in schema'}
- {apply: one, object: {metadata: {name: x}, items: [{name: a, other: 1}]}, fails: 'failed to create typed patch object (/x; test/v1, Kind=Thing): .items[name="a"].other: field not declared in schema'}

what is of another type cannot be applied:
- apply: one
  object: {text: 1, number: a, flag: a, inner: [], set: a, limits: {cpu: []}}
  fails: |-
    failed to create typed patch object (/; test/v1, Kind=Thing): errors:
      .flag: expected boolean, got &{a}
      .inner: expected map, got &{[]}
      .limits.cpu: expected any scalar, got &{[]}
      .number: expected numeric (int or float), got string
      .set: expected list, got &{a}
      .text: expected string, got &value.valueUnstructured{Value:1}

numbers in messages are as Go prints them:
- {apply: one, object: {text: 1234567.5}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .text: expected string, got &value.valueUnstructured{Value:1.2345675e+06}'}

every path has its managers:
- {apply: one, object: {text: a, status: {a: x}}, managed: {one: [.text]}}
- {apply: one, at: status, object: {status: {a: x}}, managed: {one: [.text], "one@status": [.status.a]}}
- {update: two, at: status, object: {text: b, status: {a: w}}, managed: {one: [.text], "two (update)@status": [.status.a]}}
- {update: two, object: {text: c, status: {a: z}}, managed: {"two (update)": [.text], "two (update)@status": [.status.a]}}

fields are managed in the version in which they were written:
- {apply: one, object: {text: a, number: 1}}
- {apply: two, version: v2, object: {words: b}, fails: 'Apply failed with 1 conflict: conflict with "one": .text'}
- {apply: two, version: v2, force: true, object: {words: b}, managed: {one: [.number], two: [.words]}}
- {update: three, object: {text: c, number: 1}, live: {text: c, number: 1}, managed: {one: [.number], "three (update)": [.text]}}
- {apply: one, version: v2, object: {}, live: {words: c}, managed: {"three (update)": [.text]}}

an applier may change the version:
- {apply: one, object: {text: a, number: 1}}
- {apply: one, version: v2, object: {words: a}, live: {words: a}, managed: {one: [.words]}}
- {apply: one, object: {number: 2}, live: {number: 2}, managed: {one: [.number]}}

versions that are not served are forgotten:
- {update: one, object: {text: a, metadata: {managedFields: [{manager: x, operation: Apply, apiVersion: test/v0, fieldsType: FieldsV1, fieldsV1: {"f:text": {}}}]}}}
- {apply: two, object: {number: 1}, managed: {"one (update)": [.text], two: [.number]}}

kubectl takes over what it applied on the client:
- update: kubectl-client-side-apply
  object:
    metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"test/v1","kind":"Thing","text":"a"}'}}
    text: a
- {apply: other, object: {text: b}, fails: 'Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using test/v1: .text'}
- apply: kubectl
  object: {text: b}
  live:
    metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: "{\"apiVersion\":\"test/v1\",\"kind\":\"Thing\",\"text\":\"b\"}\n"}}
    text: b

kubectl does not take over what was changed since:
- update: kubectl-client-side-apply
  object:
    metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"test/v1","kind":"Thing","text":"a","number":1}'}}
    text: a
    number: 1
- update: other
  object:
    metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"test/v1","kind":"Thing","text":"a","number":1}'}}
    text: b
    number: 1
- {apply: kubectl, object: {text: c, number: 2}, fails: 'Apply failed with 1 conflict: conflict with "other" using test/v1: .text'}

an update while nobody converts leaves the managers as they were, and an apply is refused:
- {apply: one, version: v2, object: {words: a}}
- {apply: two, object: {number: 1}, managed: {one: [.words], two: [.number]}}
- {update: three, unconvertible: true, object: {text: b, number: 2}, live: {text: b, number: 2}, managed: {one: [.words], two: [.number]}}
- {apply: two, unconvertible: true, object: {number: 3}, fails: cannot be converted}
- {update: three, object: {text: c, number: 2}, managed: {two: [.number], "three (update)": [.text]}}
