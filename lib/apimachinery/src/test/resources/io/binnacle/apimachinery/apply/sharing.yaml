what an updater changed in an applied struct stays when the applier drops it:
- {apply: one, object: {inner: {a: x, b: 1}}}
- {update: two, object: {inner: {a: x, b: 2}}, managed: {one: [.inner.a], "two (update)": [.inner.b]}}
- {apply: one, object: {inner: {a: x}}, live: {inner: {a: x, b: 2}}, managed: {one: [.inner.a], "two (update)": [.inner.b]}}
- {apply: one, object: {}, live: {inner: {b: 2}}, managed: {"two (update)": [.inner.b]}}

what two appliers share deep down stays until both drop it:
- {apply: one, object: {inner: {deep: {a: x, deep: {b: 1}}}}, managed: {one: [.inner.deep.a, .inner.deep.deep.b]}}
- {apply: two, object: {inner: {deep: {a: x}}}, managed: {one: [.inner.deep.a, .inner.deep.deep.b], two: [.inner.deep.a]}}
- {apply: one, object: {}, live: {inner: {deep: {a: x}}}, managed: {two: [.inner.deep.a]}}
- {apply: two, object: {}, live: {}, managed: {}}

an item that one drops and another keeps loses the parts of the first:
- {apply: one, object: {items: [{name: a, value: "1"}, {name: b}]}}
- {apply: two, object: {items: [{name: a, more: x}]}}
- {apply: one, object: {items: [{name: b}]}, live: {items: [{name: a, more: x}, {name: b}]}, managed: {one: ['.items[name="b"]', '.items[name="b"].name'], two: ['.items[name="a"]', '.items[name="a"].name', '.items[name="a"].more']}}
- {apply: two, object: {}, live: {items: [{name: b}]}}

an item goes although an updater put parts into it, and one stays that it put there:
- {apply: one, object: {items: [{name: a, value: "1"}, {name: b, value: "1"}]}}
- {update: two, object: {items: [{name: a, value: "1", more: x}, {name: b, value: "2"}, {name: c}]}, managed: {one: ['.items[name="a"]', '.items[name="a"].name', '.items[name="a"].value', '.items[name="b"]', '.items[name="b"].name'], "two (update)": ['.items[name="a"].more', '.items[name="b"].value', '.items[name="c"]', '.items[name="c"].name']}}
- {apply: one, object: {items: [{name: b}]}, live: {items: [{name: b, value: "2"}, {name: c}]}, managed: {one: ['.items[name="b"]', '.items[name="b"].name'], "two (update)": ['.items[name="b"].value', '.items[name="c"]', '.items[name="c"].name']}}

one who takes a field by force gives it back to nobody:
- {apply: one, object: {text: a}}
- {update: two, object: {text: b}, managed: {"two (update)": [.text]}}
- {apply: one, force: true, object: {text: a}, managed: {one: [.text]}}
- {apply: one, object: {}, live: {}, managed: {}}

a struct whose last part goes goes too, and whoever applied it empty stands in the way:
- {apply: one, object: {inner: {a: x}}}
- {apply: one, object: {inner: {}}, live: {}}
- {apply: two, object: {inner: {b: 1}}, fails: 'Apply failed with 1 conflict: conflict with "one": .inner'}
- {apply: one, object: {}, live: {}}
- {apply: two, object: {inner: {b: 1}}, live: {inner: {b: 1}}, managed: {two: [.inner.b]}}

an empty list is managed by nobody, and an empty set that an update fills by the updater:
- {apply: one, object: {text: a, set: [], items: []}, managed: {one: [.text]}}
- {update: two, object: {text: a, set: [a]}, managed: {one: [.text], "two (update)": [.set, '.set[="a"]']}}
- {apply: one, object: {text: a, set: [a]}, live: {text: a, set: [a]}, managed: {one: [.text, '.set[="a"]'], "two (update)": [.set, '.set[="a"]']}}

an update of what nobody manages leaves it so:
- {apply: one, object: {set: []}, managed: {}}
- {update: two, object: {text: a}, live: {text: a}, managed: {}}

a key that is left out counts as its zero:
- {apply: one, object: {ports: [{name: x}]}, managed: {one: ['.ports[port=0,protocol="TCP"]', '.ports[port=0,protocol="TCP"].name']}}
