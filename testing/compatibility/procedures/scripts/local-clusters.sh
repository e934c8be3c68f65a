export KUBECONFIG=$HOME/.kube/config BINNACLE_CLUSTERS_DIR=$WORK/clusters
page getting-started/local-cluster
run 'cluster create'
prints 'hollow-0' kubectl get nodes
run 'create --name staging'
sample 'NAME     STATUS   NODES  PORT   CONTEXT'
prints 'binnacle-staging' kubectl config current-context
run 'cluster stop'
prints 'binnacle is ready at' binnacle cluster logs --name staging
prints 'hollow-4' kubectl get nodes
run 'snapshot save'
printed 'deleted snapshot "baseline"'
refuses 'select a cluster with --context default' binnacle backup wrong.backup --name default
prints 'serving' binnacle status --name staging
run 'cluster kubeconfig'
printed 'hollow-4'

# A stopped cluster saves a snapshot.
quietly binnacle cluster stop --name staging
quietly binnacle cluster snapshot save stopped --name staging
quietly binnacle cluster start --name staging
quietly kubectl delete deployment web
quietly binnacle cluster snapshot restore stopped --name staging
quietly kubectl get deployment web
quietly binnacle cluster delete --name staging
run 'cluster delete'

# A cluster starts without its manifests, and with a kubeconfig that is a mount point.
touch mounted
mount --bind mounted "$KUBECONFIG"
echo '{apiVersion: v1, kind: Namespace, metadata: {name: loaded}}' > moved.yaml
quietly binnacle cluster create --manifests moved.yaml
quietly binnacle cluster stop
rm moved.yaml
prints 'cluster.json' binnacle cluster start
quietly kubectl get namespace loaded
quietly binnacle cluster delete --all
prints 'no clusters' binnacle cluster list
refuses 'current-context is not set' kubectl config current-context
