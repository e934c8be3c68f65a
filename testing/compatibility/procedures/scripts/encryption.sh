in_plain_text() { grep --recursive --quiet --fixed-strings "$(echo -n "$1" | base64)" DATA/store; }
nowhere_in_plain_text() { ! in_plain_text "$1"; }
readable() { prints "$(echo -n "$1" | base64)" kubectl get secret "$1" -o yaml; }
create() { quietly kubectl create secret generic "$1" --from-literal=word="$1"; }

# The audit log goes first: it needs a server without encryption, as the next step does.
page security/audit
save 'kind: Policy' policy.yaml
run '--audit-log-path' 'dev=dev --data-dir DATA'
create stored-before
quietly kubectl create configmap gone
quietly kubectl delete configmap gone
eventually grep --quiet '"verb":"delete"' audit.log
run 'jq -r'
printed $'admin\t/api/v1/namespaces/default/configmaps/gone\t200'
refuses '0' grep --count "$(echo -n stored-before | base64)" audit.log
stop

page security/encryption
run '--encrypt-secrets'
create stored-after
in_plain_text stored-before
nowhere_in_plain_text stored-after
run 'secrets reencrypt'
nowhere_in_plain_text stored-before
readable stored-before
stop

# From --encrypt-secrets to a file, and then the steps of "Rotate the encryption key".
key1=$(head -c 32 /dev/urandom | base64)
key2=$(head -c 32 /dev/urandom | base64)
save 'kind: EncryptionConfiguration' encryption.yaml "secret: KEY=secret: $key1"
cp encryption.yaml page.yaml
with_file=(dev --data-dir DATA --encryption-provider-config encryption.yaml --encryption-provider-config-automatic-reload)
quietly binnacle "${with_file[@]}"
readable stored-after
quietly binnacle secrets reencrypt --data-dir DATA
create lost

in_force() { prints "$(sha256sum encryption.yaml | cut -d ' ' -f 1)" kubectl get --raw /metrics; }
use() { sed "$1" page.yaml > next.yaml && mv next.yaml encryption.yaml && eventually in_force; }
only_key2="s|key1|key2|; s|$key1|$key2|"
use "/secret: /a\\      - {name: key2, secret: $key2}"
use "/keys:/a\\      - {name: key2, secret: $key2}"
# Step 4 before step 3 is the mistake of "Troubleshoot a missing key".
use "$only_key2"
readable stored-after
quietly binnacle status --data-dir DATA
sample 'secrets with the secretbox key "key2"'
stop
quietly binnacle "${with_file[@]}"
run 'kubectl delete --raw' NAMESPACE=default NAME=lost
printed Success
page operations/troubleshooting
explained 'no matching key was found' kubectl get secret stored-after
printed 'the object is encrypted with the secretbox key "key1"'
use "/keys:/a\\      - {name: key2, secret: $key2}"
eventually readable stored-after
quietly binnacle secrets reencrypt --data-dir DATA
use "$only_key2"
readable stored-after

# The steps of "Disable encryption".
use "$only_key2; /identity/d; /providers:/a\\  - identity: {}"
quietly binnacle secrets reencrypt --data-dir DATA
stop
quietly binnacle dev --data-dir DATA
readable stored-before
