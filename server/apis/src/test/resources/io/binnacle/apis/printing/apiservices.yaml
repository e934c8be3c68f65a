resource: apiservices.apiregistration.k8s.io
apiVersion: apiregistration.k8s.io/v1
kind: APIService
rows:
- name: served here, not yet known
  object: {metadata: {name: v1.apps}, spec: {group: apps, version: v1}}
  cells: [v1.apps, Local, Unknown, 60m]
- name: served here
  object: {metadata: {name: v1.apps}, spec: {group: apps, version: v1}, status: {conditions: [{type: Available, status: 'True', reason: Local}]}}
  cells: [v1.apps, Local, 'True', 60m]
- name: served elsewhere
  object: {metadata: {name: v1.a.example.com}, spec: {service: {namespace: d, name: s}}, status: {conditions: [{type: Available, status: 'True', reason: Passed}]}}
  cells: [v1.a.example.com, d/s, 'True', 60m]
- name: out of reach
  object: {metadata: {name: v1.a.example.com}, spec: {service: {namespace: d, name: s}}, status: {conditions: [{type: Other, status: 'True'}, {type: Available, status: 'False', reason: MissingEndpoints}]}}
  cells: [v1.a.example.com, d/s, False (MissingEndpoints), 60m]
- name: out of reach for no reason
  object: {metadata: {name: v1.a.example.com}, spec: {service: {namespace: d, name: s}}, status: {conditions: [{type: Available, status: 'False'}]}}
  cells: [v1.a.example.com, d/s, 'False', 60m]
