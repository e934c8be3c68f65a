apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
namePrefix: testing-
labels:
  - pairs: {stage: testing}
images:
  - name: nginx
    newTag: "1.29"
replicas:
  - name: web
    count: 1
configMapGenerator:
  - name: settings
    behavior: merge
    literals: [colour=green]
patches:
  - target: {kind: Deployment, name: web}
    patch: |
      - op: add
        path: /spec/template/spec/containers/-
        value: {name: watcher, image: "watcher:2"}
