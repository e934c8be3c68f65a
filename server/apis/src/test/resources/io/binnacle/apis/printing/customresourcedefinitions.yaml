resource: customresourcedefinitions.apiextensions.k8s.io
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
rows:
- name: established
  object: {metadata: {name: widgets.example.com}, status: {conditions: [{type: Established, status: 'True'}]}}
  cells: [widgets.example.com, '2025-12-31T23:00:00Z']
- name: with the columns of 1.37
  kubernetes: "1.37"
  object:
    metadata: {name: widgets.example.com}
    spec:
      group: example.com
      scope: Cluster
      names: {kind: Widget, shortNames: [w, wi]}
      versions: [{name: v2, served: true, storage: true}, {name: v1, served: true}, {name: v3}]
    status: {conditions: [{type: Established, status: 'True'}]}
  cells: [widgets.example.com, Cluster, 'v1,v2(storage)', '2025-12-31T23:00:00Z', example.com, Widget, 'w,wi', true]
