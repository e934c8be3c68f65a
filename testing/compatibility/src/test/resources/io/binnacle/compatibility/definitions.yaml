# Projects whose CustomResourceDefinitions are installed, with example objects, from the projects' Go modules. A module
# has a go.mod that gives it this name, and asks for no newer Go than the clients of the tests do.
#
# definitions, examples, wrong: regular expressions for paths in the module. Of the files with examples, all objects of
#   the defined kinds are accepted; those that the project itself keeps as wrong are refused.
# short: the files with definitions that are installed when the run does not ask for all.
# kind: the kind that is explained, listed and changed, and field, one of its fields.
# changes: merge patches that make an example of that kind wrong, and what the server says of it.

- module: github.com/cert-manager/cert-manager
  definitions: deploy/crds/.*\.yaml
  short: .*_(certificates|issuers)\.yaml
  examples: test/fixtures/.*\.yaml
  kind: Certificate
  field: spec.secretName
  changes:
    - {patch: {spec: {secretName: null}}, error: 'spec.secretName: Required value'}
    - {patch: {spec: {privateKey: {algorithm: DSA}}}, error: 'spec.privateKey.algorithm: Unsupported value: "DSA"'}

- module: github.com/prometheus-operator/prometheus-operator
  definitions: example/prometheus-operator-crd/.*\.yaml
  short: .*_(servicemonitors|prometheusrules|prometheuses)\.yaml
  examples: example/(?!.*crd|user-guides/scrapeclass|additional-scrape-configs).*\.yaml
  wrong: example/user-guides/scrapeclass/.*monitor\.yaml
  kind: Prometheus
  field: spec.retention
  changes:
    - {patch: {spec: {retention: forever}}, error: 'spec.retention: Invalid value: "forever"'}
    - {patch: {spec: {shards: several}}, error: 'spec.shards: Invalid value: "string"'}

- module: sigs.k8s.io/gateway-api
  definitions: config/crd/experimental/(?!.*vap).*_.*\.yaml
  short: .*_(httproutes|gateways)\.yaml
  examples: examples/.*\.yaml
  wrong: hack/invalid-examples/.*\.yaml
  kind: Gateway
  field: spec.listeners.allowedRoutes
  changes:
    - {patch: {spec: {gatewayClassName: null}}, error: 'spec.gatewayClassName: Required value'}
    - patch: {spec: {listeners: [{name: a, port: 80, protocol: TCP, hostname: example.com}]}}
      error: 'spec.listeners: Invalid value: hostname must not be specified for protocols'

- module: github.com/fluxcd/source-controller
  definitions: config/crd/bases/.*\.yaml
  short: .*
  examples: config/(samples|testdata)/.*\.yaml
  kind: GitRepository
  field: spec.ref.branch
  changes:
    - {patch: {spec: {url: 'ftp://example.com'}}, error: 'spec.url: Invalid value: "ftp://example.com"'}

- module: github.com/fluxcd/kustomize-controller
  definitions: config/crd/bases/.*\.yaml
  short: .*
  examples: config/(samples|testdata)/.*\.yaml
  kind: Kustomization
  field: spec.prune
  changes:
    - {patch: {spec: {prune: null}}, error: 'spec.prune: Required value'}
    - {patch: {spec: {interval: soon}}, error: 'spec.interval: Invalid value: "soon"'}

- module: github.com/crossplane/crossplane/v2
  definitions: cluster/crds/.*\.yaml
  short: .*_(compositions|providers|functions)\.yaml
  examples: (cluster/composition|test/e2e/manifests/(?!.*/environment/).*/setup)/.*\.yaml
  wrong: test/e2e/manifests/.*-invalid.*\.yaml
  kind: Composition
  field: spec.compositeTypeRef.kind
  changes:
    - {patch: {spec: {compositeTypeRef: {kind: null}}}, error: 'spec.compositeTypeRef.kind: Required value'}

- module: github.com/argoproj/argo-cd/v3
  definitions: manifests/crds/.*-crd\.yaml
  short: .*/appl.*\.yaml
  examples: applicationset/examples/(?!design-doc)[^/]+/(?!.*union-in)[^/]+\.yaml|docs/operator-manual/application\.yaml
  kind: Application
  field: spec.destination.server
  changes:
    - {patch: {spec: {destination: null}}, error: 'spec.destination: Required value'}

- module: istio.io/api
  definitions: kubernetes/customresourcedefinitions.gen.yaml
  short: .*
  examples: (networking/v1alpha3/(destin|gate|service|side|workload).*|(extensions|security|telemetry)/.*)\.html
  kind: DestinationRule
  field: spec.trafficPolicy
  changes:
    - {patch: {spec: {host: null}}, error: 'spec.host: Required value'}

- module: knative.dev/serving
  definitions: config/core/300-resources/.*\.yaml
  short: .*/service\.yaml
  examples: test/(test_images|performance)/.*\.yaml
  kind: Service
  field: spec.template.spec.containerConcurrency
  changes:
    - {patch: {spec: {traffic: [{percent: all}]}}, error: 'spec.traffic[0].percent: Invalid value: "string"'}

- module: github.com/tektoncd/pipeline
  definitions: config/300-crds/.*\.yaml
  short: .*-(task|taskrun)\.yaml
  examples: examples/v1/taskruns/.*\.yaml
  kind: Task
  field: spec.steps.script
  changes:
    - {patch: {spec: {steps: [{image: alpine, script: [ls]}]}}, error: 'spec.steps[0].script: Invalid value: "array"'}
