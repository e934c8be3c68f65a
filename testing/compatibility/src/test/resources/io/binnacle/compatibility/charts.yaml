# Charts that lie in Go modules: the proxy of Go's modules serves nothing else. A module has a go.mod that gives it this
# name, and asks for no newer Go than the clients of the tests do.
- {module: sigs.k8s.io/metrics-server, folder: charts/metrics-server}
- {module: k8s.io/ingress-nginx, folder: charts/ingress-nginx}
- {module: github.com/bitnami/sealed-secrets, folder: helm/sealed-secrets}
- {module: sigs.k8s.io/descheduler, folder: charts/descheduler}
- {module: github.com/cert-manager/cert-manager, folder: deploy/charts/cert-manager}
- {module: go.universe.tf/metallb, folder: charts/metallb}
