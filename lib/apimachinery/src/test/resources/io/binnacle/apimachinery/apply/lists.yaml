a list without a type is one field:
- {apply: one, object: {plain: [a, b]}, managed: {one: [.plain]}}
- {apply: one, object: {plain: [b]}, live: {plain: [b]}}
- {apply: two, object: {plain: [c]}, fails: 'Apply failed with 1 conflict: conflict with "one": .plain'}
- {apply: one, object: {atomic: [a]}, live: {atomic: [a]}, managed: {one: [.atomic]}}

items of sets have managers of their own:
- {apply: one, object: {set: [a, b]}, managed: {one: ['.set[="a"]', '.set[="b"]']}}
- {apply: two, object: {set: [b, c]}, live: {set: [a, b, c]}, managed: {one: ['.set[="a"]', '.set[="b"]'], two: ['.set[="b"]', '.set[="c"]']}}
- {apply: one, object: {set: [a]}, live: {set: [a, b, c]}}
- {apply: two, object: {set: [c]}, live: {set: [a, c]}}
- {apply: one, object: {}, live: {set: [c]}, managed: {two: ['.set[="c"]']}}

applied items keep their order:
- {apply: one, object: {set: [a, b, c]}}
- {apply: one, object: {set: [c, b, a]}, live: {set: [c, b, a]}}
- {apply: two, object: {set: [x, b]}, live: {set: [c, x, b, a]}}
- {apply: three, object: {set: [a, w, c]}, live: {set: [x, b, a, w, c]}}

items of lists with keys have managers and parts:
- {apply: one, object: {items: [{name: a, value: "1"}]}, managed: {one: ['.items[name="a"]', '.items[name="a"].name', '.items[name="a"].value']}}
- {apply: two, object: {items: [{name: a, more: x}, {name: b}]}, live: {items: [{name: a, value: "1", more: x}, {name: b}]}}
- {apply: one, object: {items: [{name: c}]}, live: {items: [{name: a, more: x}, {name: b}, {name: c}]}}
- {apply: two, object: {items: [{name: b}]}, live: {items: [{name: b}, {name: c}]}, managed: {one: ['.items[name="c"]', '.items[name="c"].name'], two: ['.items[name="b"]', '.items[name="b"].name']}}

an item that an updater put stays when appliers go:
- {apply: one, object: {items: [{name: a, value: "1"}]}}
- {update: two, object: {items: [{name: a, value: "1"}, {name: b}]}}
- {apply: one, object: {}, live: {items: [{name: b}]}, managed: {"two (update)": ['.items[name="b"]', '.items[name="b"].name']}}

an item goes with what others put into it and do not manage as a whole:
- {apply: one, object: {items: [{name: a, inner: {a: x}}]}}
- {update: two, object: {items: [{name: a, inner: {a: x, b: 2}}]}, managed: {one: ['.items[name="a"]', '.items[name="a"].name', '.items[name="a"].inner.a'], "two (update)": ['.items[name="a"].inner.b']}}
- {apply: one, object: {items: []}, live: {}, managed: {}}

keys that are left out count as their defaults:
- {apply: one, object: {ports: [{port: 80, name: x}]}, managed: {one: ['.ports[port=80,protocol="TCP"]', '.ports[port=80,protocol="TCP"].port', '.ports[port=80,protocol="TCP"].name']}}
- {apply: two, object: {ports: [{port: 80, protocol: TCP, name: w}]}, fails: 'Apply failed with 1 conflict: conflict with "one": .ports[port=80,protocol="TCP"].name'}
- {apply: two, object: {ports: [{port: 80, protocol: UDP}]}, live: {ports: [{port: 80, name: x}, {port: 80, protocol: UDP}]}}

nobody applies an item twice:
- {apply: one, object: {set: [a, a]}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .set: duplicate entries for key [="a"]'}
- {apply: one, object: {ports: [{port: 80}, {port: 80}]}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .ports: duplicate entries for key [port=80,protocol="TCP"]'}

items that are there twice are one field:
- {update: one, object: {items: [{name: a, value: "1"}, {name: a, value: "2"}]}, managed: {"one (update)": [.items, '.items[name="a"]']}}
- {apply: two, object: {items: [{name: b}]}, live: {items: [{name: a, value: "1"}, {name: a, value: "2"}, {name: b}]}}
- {apply: two, object: {items: [{name: a, value: "3"}]}, fails: 'Apply failed with 1 conflict: conflict with "one" using test/v1: .items[name="a"]'}
- {apply: two, force: true, object: {items: [{name: a, value: "3"}]}, live: {items: [{name: a, value: "3"}]}}

lists lie in lists:
- {apply: one, object: {items: [{name: a, items: [{name: x, value: "1"}]}]}}
- {apply: two, object: {items: [{name: a, items: [{name: w}]}]}, live: {items: [{name: a, items: [{name: x, value: "1"}, {name: w}]}]}}
- {apply: one, object: {items: [{name: a}]}, live: {items: [{name: a, items: [{name: w}]}]}}

an item without its key cannot be:
- {apply: one, object: {items: [null]}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .items: element 0: associative list with keys may not have a null element'}
- {apply: one, object: {set: [{a: b}]}, fails: 'failed to create typed patch object (/; test/v1, Kind=Thing): .set: element 0: associative list without keys has an element that''s a map type'}
