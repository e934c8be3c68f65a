# An S3 server on loopback, whose buckets are the directories in s3.
export AWS_EC2_METADATA_DISABLED=true
export BINNACLE_CLUSTER_ID=earlier
stored=s3/BUCKET/PREFIX/$BINNACLE_CLUSTER_ID
mkdir -p "$stored"
ancient=(binnacle-2001010{1,2,3,4}T000000.000Z.backup)
future=binnacle-29990101T000000.000Z.backup
for name in "${ancient[@]}" "$future" README; do echo other > "$stored/$name"; done
quietly until-ready 'Starting s3 server' rclone serve s3 s3 --addr 127.0.0.1:9000 --auth-key ACCESS_KEY,SECRET_KEY
endpoint=https://s3.example.com=http://127.0.0.1:9000
holds() { quietly diff <(printf '%s\n' "$@" | sort) <(ls "$stored"); }

(umask 077; openssl rand -base64 32 > backup.key)
cp backup.key etc/binnacle
page operations/backup
hook=etc/binnacle/upload-backup
save 'deletefile' "$hook" "-\$keep=-3"
chmod +x "$hook"

# A failed upload deletes nothing, although deletions would work and there are too many backups.
save 'type = s3' etc/binnacle/rclone.conf "$endpoint"
next=binnacle-20020101T000000.000Z.backup
refuses 'not found' "$hook" "$WORK/$next"
holds "${ancient[@]}" "$future" README

# Neither a second run nor a backup from a clock that was ahead displaces another one.
echo other > "$next"
quietly "$hook" "$WORK/$next"
quietly "$hook" "$WORK/$next"
holds "${ancient[@]:2}" "$next" "$future" README

save 'type = s3' etc/binnacle/rclone.conf "$endpoint" SECRET_KEY=revoked
run 'binnacle server' 'DATA=DATA --init --bind-address 127.0.0.1 --backup-interval 2s'
quietly kubectl create secret generic kept --from-literal=word=before
eventually prints 'binnacle_backup_hook_failed 1' kubectl get --raw /metrics
prints 'the backup hook failed' binnacle status --data-dir DATA
save 'type = s3' etc/binnacle/rclone.conf "$endpoint"
eventually prints 'binnacle_backup_hook_failed 0' kubectl get --raw /metrics

# The new cluster deletes its own backups, and none of the earlier one.
uploads() { own=(s3/BUCKET/PREFIX/*-*/*.backup) && ((${#own[@]} >= 3)); }
eventually uploads
eventually test ! -e "${own[0]}"
holds "${ancient[@]:2}" "$next" "$future" README

# Nothing survives but the bucket, its credentials and the backup key.
stop DATA
rm -r DATA var
run 'lsf --recursive'
# The shutdown may have interrupted the last upload.
name=$(grep --invert-match '^earlier/' "$OUTPUT" | tail --lines=2 | head --lines=1 | cut --delimiter=';' --fields=1)
run 'PREFIX/NAME' "/NAME=/$name"

run 'binnacle verify FILE'
sample 'encrypted, includes the PKI'
page operations/recovery
run 'binnacle restore'
run 'binnacle server --config='
prints "$(echo -n before | base64)" kubectl --kubeconfig NEW/admin.kubeconfig get secret kept -o yaml
