export KUBECONFIG=$HOME/.kube/config BINNACLE_CLUSTERS_DIR=$WORK/clusters
page getting-started/local-cluster
run 'cluster create'
prints 'binnacle-default' kubectl config current-context
run 'rollout status'
sample 'deployment.apps/web created'
sample 'deployment "web" successfully rolled out'
run 'kubectl get pods'
printed 'Running'
printed 'hollow-0'
run 'binnacle ui'
sample 'Open this URL, which works once. Press Ctrl-C to stop.'
quietly curl --silent --fail --location --cookie-jar cookies "$(grep '^http://' "$OUTPUT")"
stop
run 'cluster delete'
prints 'no clusters' binnacle cluster list
