resource: customresourcedefinitions.apiextensions.k8s.io
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
rows:
- name: established
  object: {metadata: {name: widgets.example.com}, status: {conditions: [{type: Established, status: 'True'}]}}
  cells: [widgets.example.com, '2025-12-31T23:00:00Z']
