export KUBECONFIG=$WORK/tmp/a/admin.kubeconfig
ln --symbolic tmp/a DATA

# The page's three machines are three pairs of ports here.
page operations/high-availability
run 'binnacle init' DATA=tmp/a 0.0.0.0=127.0.0.1 a.example.com=127.0.0.1
hosts=(a.example.com=127.0.0.1 b.example.com=127.0.0.1)
run 'member token'
sample ' sha256:'
read -r token hash < <(tail --lines=1 "$OUTPUT")
run '--join' DATA=tmp/b '0.0.0.0=127.0.0.1 --secure-port 6444 --peer-port 2381' "${hosts[@]}" \
  "TOKEN=$token" "sha256:HASH=$hash"
run 'member token'
read -r token hash < <(tail --lines=1 "$OUTPUT")
run '--join' DATA=tmp/c '0.0.0.0=127.0.0.1 --secure-port 6445 --peer-port 2382' "${hosts[@]}" \
  "TOKEN=$token" "sha256:HASH=$hash" '--name b=--name c'
prints 'kube-system' kubectl --kubeconfig tmp/c/admin.kubeconfig get namespaces
run 'name: token-maker'
quietly kubectl create clusterrolebinding token-maker --clusterrole=token-maker --user=maker
quietly binnacle kubeconfig create --data-dir DATA --user maker --output maker.kubeconfig
prints ' sha256:' binnacle member token --kubeconfig maker.kubeconfig
read -r token hash < <(tail --lines=1 "$OUTPUT")

page operations/troubleshooting
join=(server --data-dir tmp/d --secure-port 6446 --peer-port 2383 --join https://127.0.0.1:6443)
explained 'there is already a member "NAME"' binnacle "${join[@]}" --name b --token "$token" --ca-hash "$hash"
explained '--ca-hash: expected a CA with the hash X, but HOST:PORT presents Y' \
  binnacle "${join[@]}" --name d --token "$token" --ca-hash "sha256:$(printf '%064d' 0)"
explained '--token: URL rejected the token' binnacle "${join[@]}" --name d --token abcdef.0123456789abcdef --ca-hash "$hash"
read -r token hash < <(binnacle member token --data-dir DATA)
quietly binnacle "${join[@]}" --name d --token "$token" --ca-hash "$hash" --learner
explained 'the token was already used by server "NAME"' binnacle server --name e --data-dir tmp/e --secure-port 0 \
  --peer-port 2384 --join https://127.0.0.1:6443 --token "$token" --ca-hash "$hash"

page operations/high-availability
run 'member list'
printed 'learner'
run 'member promote' 'promote NAME=promote d' 'move-leader NAME=move-leader b' 'remove NAME=remove d'
roles() { kubectl get --raw /binnacle/members | jq --raw-output '.members[] | "\(.name) \(.role)"'; }
prints 'b leader' roles
test "$(wc --lines < "$OUTPUT")" = 3
stop tmp/d
page operations/troubleshooting
explained 'DIR belongs to a member that was removed from its cluster' \
  binnacle server --name d --data-dir tmp/d --secure-port 6446 --peer-port 2383

page operations/load-balancing
run 'add-nodes'
for node in a b c; do
  prints "\"self\":\"$node\"" kubectl --kubeconfig all.kubeconfig --context "admin@binnacle/$node" get --raw /binnacle/members
done
stop tmp/a
refuses 'server "a" is not responding' binnacle kubeconfig add-nodes maker.kubeconfig --data-dir tmp/b
prints 'maker' kubectl --kubeconfig maker.kubeconfig --context maker@binnacle/c auth whoami
page operations/troubleshooting
explained 'DIR belongs to a member of a cluster' binnacle dev --data-dir tmp/a

page operations/load-balancing
printf '127.0.0.1 localhost api.example.com\n' > hosts
mount --bind hosts /etc/hosts
run '--tls-san' "...=--data-dir tmp/a --secure-port 6443 --peer-port 2380"
run 'set-cluster' FILE=all.kubeconfig
prints 'api.example.com' kubectl --kubeconfig all.kubeconfig cluster-info
prints 'ann' kubectl --kubeconfig ann.kubeconfig auth whoami

# A new cluster starts from a backup.
page operations/recovery
quietly kubectl create configmap kept
quietly binnacle backup FILE --data-dir DATA --include-keys=false
stop
quietly binnacle restore FILE --data-dir NEW
cp --recursive DATA/pki NEW/pki
run 'server --name NAME' NAME=x
read -r token hash < <(binnacle member token --data-dir NEW)
quietly binnacle server --name y --data-dir tmp/y --secure-port 6444 --peer-port 2381 \
  --join https://127.0.0.1:6443 --token "$token" --ca-hash "$hash"
quietly kubectl --kubeconfig tmp/y/admin.kubeconfig get configmap kept
