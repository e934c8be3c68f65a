export KUBECONFIG=$HOME/.kube/config BINNACLE_CLUSTERS_DIR=$WORK/clusters
page guides/local-clusters
run 'kubectl get nodes'
printed 'hollow-0'
run 'create --name staging'
prints 'binnacle-staging' kubectl config current-context
run 'cluster list'
sample 'NAME     STATUS   NODES  PORT   CONTEXT'
run 'cluster stop'
run 'cluster scale'
prints 'hollow-4' kubectl get nodes
run 'cluster logs'
printed 'binnacle is ready at'
run 'snapshot save'
run 'snapshot restore'
run 'snapshot list'
printed 'deleted snapshot "baseline"'
run 'cluster kubeconfig'
run 'cluster delete'
prints 'no clusters' binnacle cluster list
refuses 'current-context is not set' kubectl config current-context
