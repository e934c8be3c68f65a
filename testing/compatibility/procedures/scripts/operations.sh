page operations/maintenance
quietly binnacle server --name a --init --data-dir DATA --backup-interval 1s --backup-keep 2

run 'binnacle status'
printed 'raft-mapdb'
prints '[+]quorum ok' kubectl get --raw '/readyz?verbose'

run 'kind: ServiceCIDR'
eventually quietly kubectl create service clusterip far --clusterip 10.111.0.9 --tcp 80
prints 'services/default/far' kubectl get ipaddresses
quietly kubectl delete servicecidr more --wait=false
eventually prints 'Terminating' kubectl get servicecidr more -o 'jsonpath={.status.conditions}'

page operations/backup
quietly kubectl create secret generic kept --from-literal=word=before
run '> backup.key'
run 'binnacle backup FILE --data-dir DATA --key-file'
sample 'store raft-mapdb, encrypted, includes the PKI'
run 'binnacle backup plain.backup'
test "$(stat --format=%a plain.backup)" = 600
run 'pki DATA/pki'
test "$(grep --count pki "$OUTPUT")" = 0
quietly kubectl create secret generic lost
run 'binnacle verify FILE'
sample 'FILE: good: revision'
head --bytes=2000 plain.backup > ./cut
refuses 'binnacle: cut: ' binnacle verify cut
two_backups() { [[ $(compgen -G 'DATA/backups/binnacle-*Z.backup' | wc --lines) == 2 ]]; }
eventually two_backups

page operations/maintenance
figure() { kubectl get --raw /binnacle/status | jq ".store.$1"; }
revision=$(figure revision)
run '/binnacle/compact' 1000="$revision"
test "$(figure compactedRevision)" -ge "$revision"
run 'binnacle defragment'
printed 'defragmented'

stop
quietly binnacle verify DATA
page operations/recovery
run 'binnacle restore'
sample 'NEW: restored revision'
quietly binnacle server --name a --data-dir NEW
# By the kubeconfig of the lost server.
prints "$(echo -n before | base64)" kubectl get secret kept -o yaml
refuses 'NotFound' kubectl get secret lost
stop

page operations/sizing
run '-Xmx2g'
quietly kubectl --kubeconfig binnacle-data/admin.kubeconfig get namespaces
