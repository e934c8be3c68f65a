module compatibility/charts

go 1.26.4

// Modules with charts that only the long tier reads, so the usual build does not fetch them. Nothing is built of them,
// so `go mod tidy` would drop them all. `go get MODULE@VERSION` changes a version; the next test writes its checksum.
require (
	github.com/dapr/dapr v1.14.0
	github.com/fluxcd/flagger v1.36.1
	github.com/k8snetworkplumbingwg/whereabouts v0.9.2
	github.com/metallb/frr-k8s v0.0.21
	github.com/rancher/local-path-provisioner v0.0.37
	istio.io/istio v0.0.0-20260827124520-eed52ebb66ad
	sigs.k8s.io/external-dns v0.21.0
	sigs.k8s.io/jobset v0.12.0
	sigs.k8s.io/kube-network-policies v0.8.0
	sigs.k8s.io/kueue v0.17.0
	sigs.k8s.io/node-feature-discovery v0.19.0
	sigs.k8s.io/secrets-store-csi-driver v1.6.0
)
