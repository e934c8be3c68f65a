page authentication
save '# token,user,uid,groups' tokens.csv
save 's3cret,ann' passwords.csv
openssl ecparam -name prime256v1 -genkey -noout -out old.key
quietly openssl ec -in old.key -pubout -out old.pub
cp old.key signing.key
cp old.pub keys.pub
page authorization
run 'abac.authorization' 'binnacle dev=binnacle dev --data-dir DATA --token-auth-file tokens.csv --basic-auth-file passwords.csv \
  --service-account-signing-key-file signing.key --service-account-key-file keys.pub'
prints 'yes' kubectl auth can-i list pods --as alice
refuses 'no' kubectl auth can-i delete pods --as alice
failing=1 run 'auth can-i --list'
printed 'selfsubjectreviews'

page authentication
prints 'devs ops' as_token 31ada4fd-adec-460c-809a-9e56ceb75269 auth whoami
run '--user ann:s3cret'
printed 'APIVersions'

page tokens
run 'create serviceaccount builder'
run 'auth whoami' binnacle-data=DATA
printed 'system:serviceaccount:default:builder'
run 'TokenReview'
printed 'authenticated: true'
run 'openid-configuration'
printed '"ES256"'
run 'kubernetes.io/service-account-token'
prints 'default:builder' as_token "$(tail --lines=1 "$OUTPUT")" auth whoami

page certificates
run 'kubeconfig create'
printed 'devs'
eventually quietly kubectl --kubeconfig ann.kubeconfig get pods
run 'openssl req'
prints 'devs' as_token '' --client-certificate ann.crt --client-key ann.key auth whoami
run 'token create'
mapfile -t tokens < "$OUTPUT"
prints 'default:builder' as_token "${tokens[0]}" auth whoami
eventually prints 'ann' as_token "${tokens[1]}" auth whoami

# The steps of "Replace the signing key of service accounts".
accepted_keys() { [[ $(kubectl get --raw /openid/v1/jwks | jq '.keys | length') == "$1" ]]; }
signs_otherwise() { new=$(kubectl create token builder) && [[ ${new%%.*} != "${old%%.*}" ]]; }
old=$(kubectl create token builder)
run 'openssl ecparam'
eventually accepted_keys 2
cp new.key signing.key
eventually signs_otherwise
quietly as_token "$old" auth whoami
quietly openssl ec -in new.key -pubout -out keys.pub
eventually accepted_keys 1
eventually refuses 'Unauthorized' as_token "$old" get --raw /api
quietly as_token "$new" auth whoami

serial() { openssl s_client -connect 127.0.0.1:6443 < /dev/null 2> /dev/null | openssl x509 -noout -serial; }
has_another_certificate() { [[ $(serial) != "$before" ]]; }
before=$(serial)
prints 'apiserver' binnacle certs list --data-dir DATA
quietly binnacle certs renew --data-dir DATA
eventually has_another_certificate
quietly kubectl get namespaces
