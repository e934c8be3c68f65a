# Starts three servers from the package's configuration file. The package's own tests cover the rest of the page.
printf '127.0.0.%d node-%d.example.com\n' 1 1 2 2 3 3 > hosts
mount --bind hosts /etc/hosts
page operations/high-availability
run 'openssl rand'
cp cluster-secret etc/binnacle
page operations/packages
save 'cluster-secret-file' binnacle.yaml

# start N: the machines share a network and a file system here, so each needs an address and a directory of its own.
start() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  unshare --uts bash -c 'hostname "node-$1" && binnacle server --config binnacle.yaml --data-dir "data-$1" --bind-address "127.0.0.$1"' - "$1" > "start-$1.log" 2>&1
}
start 3 &
third=$!
start 2 &
start 1
wait $! $third
prints node-3 binnacle member list --data-dir data-1
quietly kubectl --kubeconfig data-2/admin.kubeconfig create configmap kept

# A new machine replaces the one that has created the cluster.
kill -KILL "$(< data-1/lock)"
rm -r data-1
start 1
quietly kubectl --kubeconfig data-1/admin.kubeconfig get configmap kept

# The guide's command line is for the same servers.
stop data-1
page operations/high-availability
run '--cluster-secret-file' 'DATA=data-1 --name node-1 --bind-address 127.0.0.1' a.example=node-1.example \
  b.example=node-2.example c.example=node-3.example
quietly kubectl --kubeconfig data-1/admin.kubeconfig get configmap kept
