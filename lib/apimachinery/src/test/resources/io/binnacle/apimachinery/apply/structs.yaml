parts of a struct have managers of their own:
- {apply: one, object: {inner: {a: x, deep: {a: w}}}, managed: {one: [.inner.a, .inner.deep.a]}}
- {apply: two, object: {inner: {b: 1}}, live: {inner: {a: x, b: 1, deep: {a: w}}}, managed: {one: [.inner.a, .inner.deep.a], two: [.inner.b]}}
- {apply: one, object: {inner: {a: x}}, live: {inner: {a: x, b: 1}}, managed: {one: [.inner.a], two: [.inner.b]}}
- {apply: one, object: {}, live: {inner: {b: 1}}, managed: {two: [.inner.b]}}
- {apply: two, object: {}, live: {}, managed: {}}

an empty struct is managed as it is:
- {apply: one, object: {inner: {}}, live: {inner: {}}, managed: {one: [.inner]}}
- {apply: one, object: {}, live: {}, managed: {}}

a struct that an update brings is managed itself:
- {update: one, object: {inner: {a: x}}, managed: {"one (update)": [.inner, .inner.a]}}
- {update: one, object: {}, live: {}, managed: {}}

a struct that is always there is not:
- {update: one, object: {always: {a: x}}, managed: {"one (update)": [.always.a]}}

an atomic struct is one field:
- {apply: one, object: {whole: {a: x}}, managed: {one: [.whole]}}
- {apply: two, object: {whole: {b: w}}, fails: 'Apply failed with 1 conflict: conflict with "one": .whole'}
- {apply: two, force: true, object: {whole: {b: w}}, live: {whole: {b: w}}, managed: {two: [.whole]}}
- {update: three, object: {whole: {b: w, a: z}}, managed: {"three (update)": [.whole]}}

an atomic struct may be granular in a field:
- {apply: one, object: {opened: {a: x}}, managed: {one: [.opened.a]}}
- {apply: two, object: {opened: {b: w}}, live: {opened: {a: x, b: w}}, managed: {one: [.opened.a], two: [.opened.b]}}

members of maps come and go one by one:
- {apply: one, object: {labels: {a: "1", b: "2"}}, managed: {one: [.labels.a, .labels.b]}}
- {apply: two, object: {labels: {c: "3"}}, live: {labels: {a: "1", b: "2", c: "3"}}}
- {apply: one, object: {labels: {a: "1"}}, live: {labels: {a: "1", c: "3"}}, managed: {one: [.labels.a], two: [.labels.c]}}
- {update: three, object: {labels: {c: "3", d: "4"}}, managed: {two: [.labels.c], "three (update)": [.labels.d]}}
- {update: three, object: {}, live: {}, managed: {}}

a map that an update brings is managed itself:
- {update: one, object: {labels: {a: "1"}}, managed: {"one (update)": [.labels, .labels.a]}}

an atomic map is one field:
- {apply: one, object: {choice: {a: "1"}}, managed: {one: [.choice]}}
- {apply: one, object: {choice: {b: "2"}}, live: {choice: {b: "2"}}, managed: {one: [.choice]}}
- {apply: two, object: {choice: {a: "1"}}, fails: 'Apply failed with 1 conflict: conflict with "one": .choice'}

structs in maps are members with parts:
- {apply: one, object: {nested: {k: {a: x}}}, managed: {one: [.nested.k, .nested.k.a]}}
- {apply: two, object: {nested: {k: {b: 1}}}, managed: {one: [.nested.k, .nested.k.a], two: [.nested.k, .nested.k.b]}}
- {apply: one, object: {nested: {}}, live: {nested: {k: {b: 1}}}, managed: {one: [.nested], two: [.nested.k, .nested.k.b]}}

what has no schema is looked into but for its lists:
- {apply: one, object: {any: {a: {b: 1}, l: [1, 2]}}, managed: {one: [.any.a, .any.a.b, .any.l]}}
- {apply: two, object: {any: {a: {c: 2}}}, live: {any: {a: {b: 1, c: 2}, l: [1, 2]}}}
- {apply: two, object: {any: {l: [3]}}, fails: 'Apply failed with 1 conflict: conflict with "one": .any.l'}
- {apply: two, force: true, object: {any: text}, live: {any: text}}

what is taken as it is is one field:
- {apply: one, object: {raw: {a: {b: 1}}}, managed: {one: [.raw]}}
- {apply: two, object: {raw: {c: 1}}, fails: 'Apply failed with 1 conflict: conflict with "one": .raw'}

an explicit null is managed and means nothing:
- {apply: one, object: {text: null, labels: null, inner: null}, live: {}, managed: {one: [.text, .labels, .inner]}}

forms of one quantity are one object and several texts:
- {apply: one, object: {limits: {cpu: "1"}}, live: {limits: {cpu: "1"}}}
- {apply: two, object: {limits: {cpu: 1000m}}, fails: 'Apply failed with 1 conflict: conflict with "one": .limits.cpu'}
