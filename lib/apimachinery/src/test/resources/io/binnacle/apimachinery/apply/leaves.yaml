what is applied is there and managed:
- {apply: one, object: {text: a, number: 1}, live: {text: a, number: 1}, managed: {one: [.text, .number]}, changedAt: 1}
- {apply: one, object: {text: a, number: 1}, live: {text: a, number: 1}, managed: {one: [.text, .number]}, changedAt: 1}

what is not applied again goes:
- {apply: one, object: {text: a, number: 1}}
- {apply: one, object: {number: 2}, live: {number: 2}, managed: {one: [.number]}, changedAt: 2}
- {apply: one, object: {}, live: {}, managed: {}}

what another applies too stays:
- {apply: one, object: {text: a, number: 1}}
- {apply: two, object: {text: a}, managed: {one: [.text, .number], two: [.text]}}
- {apply: one, object: {}, live: {text: a}, managed: {two: [.text]}}

two who agree both stand in the way of a third:
- {apply: one, object: {text: a}}
- {apply: two, object: {text: a}}
- apply: three
  object: {text: b}
  fails: |-
    Apply failed with 2 conflicts: conflicts with "one":
    - .text
    conflicts with "two":
    - .text
  live: {text: a}
  managed: {one: [.text], two: [.text]}

one who changes what two agreed on is in conflict with the other:
- {apply: one, object: {text: a, number: 1}}
- {apply: two, object: {text: a}}
- {apply: one, object: {text: b, number: 1}, fails: 'Apply failed with 1 conflict: conflict with "two": .text'}
- {apply: one, force: true, object: {text: b, number: 1}, live: {text: b, number: 1}, managed: {one: [.text, .number]}}

force takes fields:
- {apply: one, object: {text: a, number: 1}}
- {apply: two, force: true, object: {text: b}, live: {text: b, number: 1}, managed: {one: [.number], two: [.text]}}
- {apply: one, object: {number: 1}, live: {text: b, number: 1}, managed: {one: [.number], two: [.text]}}

an update takes what it changes:
- {apply: one, object: {text: a, number: 1}}
- {update: two, object: {text: b, number: 1}, managed: {one: [.number], "two (update)": [.text]}, changedAt: 2}
- {apply: one, object: {text: a, number: 1}, fails: 'Apply failed with 1 conflict: conflict with "two" using test/v1: .text'}
- {apply: one, force: true, object: {text: a, number: 1}, live: {text: a, number: 1}, managed: {one: [.text, .number]}}

what an updater manages stays when its applier drops it:
- {apply: one, object: {text: a, number: 1}}
- {update: two, object: {text: b, number: 1}}
- {apply: one, object: {number: 1}, live: {text: b, number: 1}, managed: {one: [.number], "two (update)": [.text]}}

an update that changes nothing manages nothing:
- {apply: one, object: {text: a}}
- {update: two, object: {text: a}, managed: {one: [.text]}}

an update that removes takes from everyone:
- {apply: one, object: {text: a, number: 1}}
- {apply: two, object: {text: a}}
- {update: three, object: {number: 1}, live: {number: 1}, managed: {one: [.number]}}

an update adds to what its manager has:
- {update: one, object: {text: a}, managed: {"one (update)": [.text]}}
- {update: one, object: {text: a, number: 1}, managed: {"one (update)": [.text, .number]}, changedAt: 2}
- {update: two, object: {text: a, number: 2}, managed: {"one (update)": [.text], "two (update)": [.number]}, changedAt: 2}

an applier and an updater of one name are two:
- {apply: one, object: {text: a}}
- {update: one, object: {text: b}, managed: {"one (update)": [.text]}}
- {apply: one, object: {text: b}, managed: {one: [.text], "one (update)": [.text]}}

what cannot be told from nothing is told by who applies it:
- {apply: one, object: {flag: false, number: 0}, live: {number: 0}, managed: {one: [.flag, .number]}}

names and types are managed by nobody:
- {apply: one, object: {metadata: {name: x, labels: {a: b}}, text: a}, managed: {one: [.text, .metadata.labels.a]}}

objects that existed before are managed by their past:
- {update: one, object: {text: a, number: 1}}
- {update: one, object: {metadata: {managedFields: [{}]}, text: a, number: 1}, managed: {}}
- {update: two, object: {text: b, number: 1}, live: {text: b, number: 1}, managed: {}}
- {apply: three, object: {text: c}, fails: 'Apply failed with 1 conflict: conflict with "before-first-apply" using test/v1: .text'}
- {apply: three, object: {text: b}, managed: {three: [.text], "before-first-apply (update)": [.number, .text]}}

what clients may say of managers:
- {apply: one, object: {text: a}}
- {apply: one, object: {text: a, metadata: {managedFields: []}}, fails: metadata.managedFields must be nil}
- {update: two, object: {text: a, metadata: {managedFields: [{manager: x, operation: Apply, apiVersion: test/v1, fieldsType: FieldsV1, fieldsV1: {"f:text": {}}}]}}, managed: {x: [.text]}}
- {update: two, object: {text: a, metadata: {managedFields: [{manager: w, operation: No}]}}, managed: {x: [.text]}}
- {update: two, object: {text: a}, managed: {x: [.text]}}

too many updaters are merged into one:
- {update: m01, object: {number: 1}}
- {update: m02, object: {number: 1, text: a}}
- {update: m03, object: {number: 1, text: a, flag: true}}
- {update: m04, object: {number: 1, text: a, flag: true, set: [a]}}
- {update: m05, object: {number: 1, text: a, flag: true, set: [a, b]}}
- {update: m06, object: {number: 1, text: a, flag: true, set: [a, b, c]}}
- {update: m07, object: {number: 1, text: a, flag: true, set: [a, b, c, d]}}
- {update: m08, object: {number: 1, text: a, flag: true, set: [a, b, c, d, e]}}
- {update: m09, object: {number: 1, text: a, flag: true, set: [a, b, c, d, e, f]}}
- {update: m10, object: {number: 1, text: a, flag: true, set: [a, b, c, d, e, f, g]}, managers: 10}
- update: m11
  object: {number: 1, text: a, flag: true, set: [a, b, c, d, e, f, g, h]}
  managers: 10
  managed:
    ancient-changes (update): [.number, .text]
    m03 (update): [.flag]
    m04 (update): [.set, '.set[="a"]']
    m05 (update): ['.set[="b"]']
    m06 (update): ['.set[="c"]']
    m07 (update): ['.set[="d"]']
    m08 (update): ['.set[="e"]']
    m09 (update): ['.set[="f"]']
    m10 (update): ['.set[="g"]']
    m11 (update): ['.set[="h"]']
