# What ChartsIT installs. The versions of the modules are in go/manifests and go/charts.
#   name     of the release
#   values   of the installation, as `helm --set` takes them
#   upgrade  a value that replaces pods
- name: cert-manager
  module: github.com/cert-manager/cert-manager
  folder: deploy/charts/cert-manager
  values: crds.enabled=true
  upgrade: webhook.podLabels.upgraded=once
- name: dapr
  module: github.com/dapr/dapr
  folder: charts/dapr
  values: global.ha.enabled=true
  upgrade: global.logAsJson=true
- name: descheduler
  module: sigs.k8s.io/descheduler
  folder: charts/descheduler
  values: kind=Deployment
  upgrade: podAnnotations.upgraded=once
- name: external-dns
  module: sigs.k8s.io/external-dns
  folder: charts/external-dns
  upgrade: podAnnotations.upgraded=once
- name: flagger
  module: github.com/fluxcd/flagger
  folder: charts/flagger
  upgrade: podAnnotations.upgraded=once
- name: frr-k8s
  module: github.com/metallb/frr-k8s
  folder: charts/frr-k8s
  upgrade: frrk8s.logLevel=debug
- name: gatekeeper
  module: github.com/open-policy-agent/gatekeeper/v3
  folder: charts/gatekeeper
  upgrade: podAnnotations.upgraded=once
- name: grafana
  module: github.com/fluxcd/flagger
  folder: charts/grafana
  upgrade: podAnnotations.upgraded=once
- name: ingress-nginx
  module: k8s.io/ingress-nginx
  folder: charts/ingress-nginx
  upgrade: controller.podAnnotations.upgraded=once
- name: istiod
  module: istio.io/istio
  folder: manifests/charts/istio-control/istio-discovery
  values: global.istioNamespace=istiod
  upgrade: podAnnotations.upgraded=once
- name: jobset
  module: sigs.k8s.io/jobset
  folder: charts/jobset
  upgrade: controller.podAnnotations.upgraded=once
- name: kube-network-policies
  module: sigs.k8s.io/kube-network-policies
  folder: charts/kube-network-policies
  upgrade: daemonset.resources.requests.cpu=200m
- name: kueue
  module: sigs.k8s.io/kueue
  folder: charts/kueue
  upgrade: controllerManager.manager.podAnnotations.upgraded=once
- name: local-path-provisioner
  module: github.com/rancher/local-path-provisioner
  folder: deploy/chart/local-path-provisioner
  upgrade: podAnnotations.upgraded=once
- name: metallb
  module: go.universe.tf/metallb
  folder: charts/metallb
  upgrade: speaker.podAnnotations.upgraded=once
- name: metrics-server
  module: sigs.k8s.io/metrics-server
  folder: charts/metrics-server
  upgrade: podAnnotations.upgraded=once
- name: node-feature-discovery
  module: sigs.k8s.io/node-feature-discovery
  folder: deployment/helm/node-feature-discovery
  upgrade: worker.annotations.upgraded=once
- name: sealed-secrets
  module: github.com/bitnami/sealed-secrets
  folder: helm/sealed-secrets
  upgrade: podAnnotations.upgraded=once
- name: secrets-store-csi-driver
  module: sigs.k8s.io/secrets-store-csi-driver
  folder: charts/secrets-store-csi-driver
  upgrade: linux.podAnnotations.upgraded=once
- name: whereabouts
  module: github.com/k8snetworkplumbingwg/whereabouts
  folder: deployment/whereabouts-chart
  upgrade: podAnnotations.upgraded=once
