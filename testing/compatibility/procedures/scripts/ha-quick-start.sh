page getting-started/ha-cluster
run 'mkdir ha-demo'
sample 'binnacle is ready at https://127.0.0.1:6443 (kubeconfig: ha-demo/a/admin.kubeconfig)'
run '--name b'
printed 'binnacle is ready at https://127.0.0.1:6444'
run '--name c'
printed 'binnacle is ready at https://127.0.0.1:6445'
run 'create configmap before-failover'
test "$(grep --count '^[abc]  *follower' "$OUTPUT")" = 2
grep --quiet '^[abc]  *leader' "$OUTPUT"

run 'kill -9'
run 'create configmap after-failover'
grep --quiet '^before-failover' "$OUTPUT"
grep --quiet '^after-failover' "$OUTPUT"
grep --quiet '^[bc]  *leader' "$OUTPUT"
grep --quiet '^a .* unreachable' "$OUTPUT"

run 'restart.log'
printed 'before-failover'
printed 'after-failover'
run 'rm -r ha-demo'
test ! -e ha-demo
