apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
namePrefix: production-
labels:
  - pairs: {stage: production}
images:
  - name: nginx
    newTag: "1.29"
patches:
  - path: memory.yaml
