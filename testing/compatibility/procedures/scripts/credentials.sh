page security/authentication
save '# token,user,uid,groups' tokens.csv
echo 's3cret,ann,1001,"devs,ops"' > passwords.csv
openssl ecparam -name prime256v1 -genkey -noout -out old.key
quietly openssl pkey -in old.key -pubout -out old.pub
cp old.key signing.key
cp old.pub keys.pub
page security/authorization
echo '{"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy",
  "spec": {"user": "alice", "namespace": "*", "resource": "pods", "readonly": true}}' | tr -d '\n' > policies.jsonl
quietly binnacle dev --authorization-mode RBAC,ABAC --authorization-policy-file policies.jsonl \
  --data-dir DATA --token-auth-file tokens.csv --basic-auth-file passwords.csv \
  --service-account-signing-key-file signing.key --service-account-key-file keys.pub
prints 'yes' kubectl auth can-i list pods --as alice
refuses 'no' kubectl auth can-i delete pods --as alice
failing=1 run 'auth can-i --list'
printed 'selfsubjectreviews'

page security/authentication
static_token=31ada4fd-adec-460c-809a-9e56ceb75269
prints 'devs ops' as_token "$static_token" auth whoami
quietly curl --cacert DATA/pki/ca.crt --user ann:s3cret https://127.0.0.1:6443/api
printed 'APIVersions'
run 'token create'
eventually prints 'ann' as_token "$(head --lines=1 "$OUTPUT")" auth whoami

# The kubectl side of "Log in with OIDC". A stub that returns a static token replaces kubelogin; OpenIdConnectIT has a provider.
cat > login << EOF
#!/bin/sh
echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "$static_token"}}'
EOF
chmod +x login
cp DATA/pki/ca.crt .
run 'clusterrolebinding oidc-devs'
save 'oidc-login' oidc.kubeconfig "command: kubectl=command: $WORK/login"
run 'oidc.kubeconfig auth whoami'
printed 'devs ops'

page security/service-accounts
run 'create serviceaccount builder'
run 'auth whoami'
printed 'system:serviceaccount:default:builder'
quietly binnacle token create --data-dir DATA --service-account default/builder --duration 10m
prints 'default:builder' as_token "$(grep ^eyJ "$OUTPUT")" auth whoami
quietly kubectl create -o yaml -f - <<EOF
{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview",
 "spec": {"token": "$(kubectl create token builder --audience=vault)", "audiences": ["vault"]}}
EOF
printed 'authenticated: true'
run 'openid-configuration'
printed '"ES256"'
quietly kubectl apply -f - <<EOF
{"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
 "metadata": {"name": "builder", "annotations": {"kubernetes.io/service-account.name": "builder"}}}
EOF
quietly kubectl get secret builder -o go-template='{{.data.token | base64decode}}'
prints 'default:builder' as_token "$(tail --lines=1 "$OUTPUT")" auth whoami

page security/certificates
run 'kubeconfig create'
run 'clusterrolebinding devs'
printed 'devs'
eventually quietly kubectl --kubeconfig ann.kubeconfig get pods
quietly openssl req -new -newkey rsa:2048 -nodes -keyout ann.key -subj /O=devs/CN=ann -out ann.csr
quietly kubectl create -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: ann}
spec:
  request: $(base64 -w0 ann.csr)
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages: [client auth]
EOF
quietly kubectl certificate approve ann
kubectl get csr ann -o jsonpath='{.status.certificate}' | base64 -d > ann.crt
prints 'devs' as_token '' --client-certificate ann.crt --client-key ann.key auth whoami

# The steps of "Rotate the signing key".
page security/service-accounts
accepted_keys() { [[ $(kubectl get --raw /openid/v1/jwks | jq '.keys | length') == "$1" ]]; }
signs_otherwise() { new=$(kubectl create token builder) && [[ ${new%%.*} != "${old%%.*}" ]]; }
old=$(kubectl create token builder)
run 'openssl genrsa'
run 'openssl pkey -in' DATA/pki/sa.pub=keys.pub
eventually accepted_keys 2
cp new.key signing.key
eventually signs_otherwise
quietly as_token "$old" auth whoami
quietly openssl pkey -in new.key -pubout -out keys.pub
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

page security/certificates
run 'certs renew-ca'
printed 'nothing is changed'
