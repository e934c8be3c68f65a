quietly binnacle dev

page guides/clients
run 'export KUBECONFIG'
printed 'kube-system'
run 'helm install'
prints 'Rollback to 1' helm history web
prints 'replicas=1' kubectl get deployment web --output 'jsonpath=replicas={.spec.replicas}'

# kubectl stands in for an operator that needs one permission more than it has.
page guides/operator-tests
{
  kubectl create serviceaccount operator --dry-run=client --output json
  kubectl create rolebinding operator --clusterrole view --serviceaccount default:operator --dry-run=client --output json
} > rbac.yaml
printf '#!/bin/sh\nkubectl get configmaps && kubectl get secrets\n' > operator
chmod +x operator
failing=1 run '--service-account'
printed 'kube-root-ca.crt'
printed 'User "system:serviceaccount:default:operator" cannot list resource "secrets"'
stop
