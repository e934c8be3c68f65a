# A cluster with scheduled backups, whose hook fails until the other site exists.
page operations/backup
(umask 077; openssl rand -base64 32 > backup.key)
cp backup.key etc/binnacle
save '/offsite/' etc/binnacle/hook
chmod +x etc/binnacle/hook
mkdir -p var
touch var/offsite
cat > etc/binnacle/encryption.yaml << END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aesgcm: {keys: [{name: first, secret: "$(head --bytes=32 /dev/urandom | base64)"}]}
END
quietly binnacle server --name a --init --data-dir DATA --service-account-issuer https://issuer.example \
  --encryption-provider-config etc/binnacle/encryption.yaml --backup-dir backups --backup-interval 2s \
  --backup-key-file etc/binnacle/backup.key --backup-hook etc/binnacle/hook
eventually prints 'binnacle_backup_hook_failed 1' kubectl get --raw /metrics
eventually prints 'the backup hook failed' binnacle status --data-dir DATA
rm var/offsite
eventually prints 'binnacle_backup_hook_failed 0' kubectl get --raw /metrics

quietly kubectl create secret generic kept --from-literal=word=before
quietly kubectl create serviceaccount robot
token=$(kubectl create token robot)
cp DATA/admin.kubeconfig old.kubeconfig
export KUBECONFIG=$WORK/old.kubeconfig
# The first new copy may have begun before the writes, and the last one may be incomplete.
rm var/offsite/*/*
three_copies() { copies=(var/offsite/*/*) && ((${#copies[@]} >= 3)); }
eventually three_copies
cp "${copies[1]}" FILE

# Nothing survives but the backup and its key, and what clients have.
stop
rm -r DATA backups etc/binnacle/* var

run 'binnacle verify FILE'
sample 'encrypted, includes the PKI'
page operations/recovery
run 'binnacle restore'
sample 'NEW: restored the PKI'
sample 'NEW: restored the settings; review them, then run: binnacle server --config NEW/restored-config/binnacle.yaml'
printed "missing: $WORK/etc/binnacle/hook for --backup-hook"
printed 'did not enable the setting "backup-hook"'
test "$(grep --count warning "$OUTPUT")" = 2
grep --quiet '^# backup-hook:' NEW/restored-config/binnacle.yaml
run 'binnacle server --config='
run 'get secrets'
printed kept

prints "$(echo -n before | base64)" kubectl get secret kept -o yaml
prints 'system:serviceaccount:default:robot' kubectl --kubeconfig /dev/null --server https://127.0.0.1:6443 \
  --certificate-authority NEW/pki/ca.crt --token "$token" auth whoami

read -r token hash < <(binnacle member token --data-dir NEW)
quietly binnacle server --config NEW/restored-config/binnacle.yaml --name b --data-dir tmp/b --secure-port 6444 \
  --peer-port 2381 --join https://127.0.0.1:6443 --token "$token" --ca-hash "$hash"
prints "$(echo -n before | base64)" kubectl --server https://127.0.0.1:6444 get secret kept -o yaml
