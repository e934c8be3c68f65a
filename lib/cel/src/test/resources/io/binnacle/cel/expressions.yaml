# The values of the variables in expressions.txt, with the schema of `self` and `oldSelf`.
schema:
  type: object
  properties:
    bad:
      type: object
      properties:
        bytes: {type: string, format: byte}
        duration: {type: string, format: duration}
    spec:
      type: object
      properties:
        int: {type: integer}
        number: {type: number}
        whole: {type: number}
        text: {type: string}
        unicode: {type: string}
        bool: {type: boolean}
        bytes: {type: string, format: byte}
        date: {type: string, format: date}
        time: {type: string, format: date-time}
        duration: {type: string, format: duration}
        port: {x-kubernetes-int-or-string: true}
        percent: {x-kubernetes-int-or-string: true}
        "null": {type: string, nullable: true}
        none: {type: string, nullable: true}
        noObject: {type: object, nullable: true, properties: {a: {type: string}}}
        absent: {type: string}
        namespace: {type: string}
        if: {type: string}
        "with-dash": {type: string}
        "with.dot/slash__under": {type: integer}
        "über": {type: string}
        texts: {type: array, items: {type: string}}
        numbers: {type: array, items: {type: integer}}
        doubles: {type: array, items: {type: number}}
        empty: {type: array, items: {type: integer}}
        nullable: {type: array, items: {type: string, nullable: true}}
        lists: {type: array, items: {type: array, items: {type: integer}}}
        times: {type: array, items: {type: string, format: date-time}}
        set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
        sameSet: {type: array, x-kubernetes-list-type: set, items: {type: string}}
        numberSet: {type: array, x-kubernetes-list-type: set, items: {type: integer}}
        timeSet: {type: array, x-kubernetes-list-type: set, items: {type: string, format: date-time}}
        doubleSet: {type: array, x-kubernetes-list-type: set, items: {type: number}}
        listSet: {type: array, x-kubernetes-list-type: set, items: {type: array, items: {type: integer}}}
        dashed:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [a-b]
          items: {type: object, required: [a-b], properties: {a-b: {type: string}}}
        ports:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [name]
          items: &port
            type: object
            required: [name]
            properties:
              name: {type: string}
              protocol: {type: string}
              number: {type: integer}
        samePorts:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [name]
          items: *port
        pairs:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [name, protocol]
          items: *port
        labels: {type: object, additionalProperties: {type: string}}
        counts: {type: object, additionalProperties: {type: integer}}
        nested: {type: object, additionalProperties: {type: object, properties: {a: {type: string}, b: {type: integer}}}}
        free: {type: object, x-kubernetes-preserve-unknown-fields: true}
        partly: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: string}}}
        preserved: {x-kubernetes-preserve-unknown-fields: true}
        template:
          type: object
          x-kubernetes-embedded-resource: true
          x-kubernetes-preserve-unknown-fields: true
        plain: {type: object}
self: &self
  apiVersion: example.com/v1
  kind: Thing
  metadata: {name: a-thing, namespace: here, labels: {a: b}}
  bad: {bytes: "*", duration: long}
  spec: &spec
    int: 7
    number: 1.5
    whole: 3
    text: hello world
    unicode: "grüße 🙂 x"
    bool: true
    bytes: aGVsbG8=
    date: "2024-02-29"
    time: "2024-02-29T12:34:56.789+02:00"
    duration: 1h30m
    port: 8080
    percent: 25%
    "null": null
    noObject: null
    namespace: inner
    if: then
    "with-dash": dash
    "with.dot/slash__under": 3
    "über": umlaut
    texts: [a, b, c, b]
    numbers: [3, 1, 2, 1]
    doubles: [1.5, 2, -0.5]
    empty: []
    nullable: [a, null]
    lists: [[1, 2], [], [3]]
    times: ["2024-01-01T00:00:00Z", "2023-01-01T00:00:00Z"]
    set: [a, b, c]
    sameSet: [c, a, b]
    numberSet: [1, 2]
    timeSet: ["2024-01-01T00:00:00Z", "2023-01-01T00:00:00Z"]
    doubleSet: [1.5, 2]
    listSet: [[1], [2]]
    dashed: [{a-b: one}, {a-b: two}]
    ports: [{name: http, number: 80}, {name: https, number: 443, protocol: TCP}]
    samePorts: [{name: https, number: 443, protocol: TCP}, {name: http, number: 80}]
    pairs: [{name: dns, protocol: TCP, number: 53}, {name: dns, protocol: UDP, number: 53}]
    labels: {app: web, tier: front}
    counts: {a: 1, b: 2}
    nested: {x: {a: one, b: 1}, "y": {a: two}}
    free: {x: 1, "y": {z: [1]}}
    partly: {known: "yes", unknown: 1}
    preserved: {x: 1}
    template: {apiVersion: v1, kind: Pod, metadata: {name: inner, labels: {a: b}}, spec: {x: 1}}
    plain: {}
oldSelf:
  <<: *self
  spec:
    <<: *spec
    int: 6
    labels: {app: web}
# A value without a schema, as the objects in admission policies.
any:
  int: 7
  big: 9007199254740993
  number: 1.5
  text: hello
  bool: true
  "null": null
  list: [1, 2, a, null, [1], {a: 1}]
  ints: [3, 1, 2]
  texts: [b, a]
  empty: []
  map: {a: 1, b: x, "with-dash": 2}
  objects: [{name: a, value: 1}, {name: b}]
