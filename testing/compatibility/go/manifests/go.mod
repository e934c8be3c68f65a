module compatibility/manifests

go 1.26.4

// Modules whose files the tests read: charts, CustomResourceDefinitions and examples. Nothing is built of them, so `go
// mod tidy` would drop them all. `go get MODULE@VERSION` changes a version; the next test writes its checksum.
require (
	github.com/argoproj/argo-cd/v3 v3.4.2
	github.com/bitnami/sealed-secrets v0.39.0
	github.com/cert-manager/cert-manager v1.21.2
	github.com/crossplane/crossplane/v2 v2.2.0
	github.com/fluxcd/kustomize-controller v1.9.6
	github.com/fluxcd/source-controller v1.9.6
	github.com/open-policy-agent/gatekeeper/v3 v3.23.1
	github.com/prometheus-operator/prometheus-operator v0.93.0
	github.com/tektoncd/pipeline v1.16.0
	go.universe.tf/metallb v0.16.2
	istio.io/api v1.32.1
	k8s.io/ingress-nginx v0.0.0-20240708192948-52c50467d67d
	knative.dev/serving v0.51.0
	sigs.k8s.io/descheduler v0.36.0
	sigs.k8s.io/gateway-api v1.6.3
	sigs.k8s.io/metrics-server v0.8.1
)
