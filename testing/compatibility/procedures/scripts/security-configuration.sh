# Files that refer to external services are only validated here. The tests in README.md use such files with fakes.
check() { quietly binnacle config check --data-dir DATA "$@"; }
quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout ca.key -subj /CN=ca -out ca.crt
mkdir etc/audit
for copy in etc/audit/ca.crt etc/binnacle/ca.crt proxy-ca.crt; do
  cp ca.crt $copy
done

page security/audit
save 'kind: Policy' policy.yaml
save 'kind: Config' webhook.yaml
for name in webhook webhooks image-policy; do
  cp webhook.yaml etc/binnacle/$name.kubeconfig
done
cp webhook.yaml webhook.kubeconfig
run '--audit-webhook-config-file' 'dev=config check'

page security/authentication
run '--oidc-issuer-url' 'dev=config check'
save 'kind: AuthenticationConfiguration' authentication.yaml
run '--requestheader-client-ca-file' 'dev=config check --authentication-config authentication.yaml'

page security/authorization
run 'RBAC,Webhook' 'server=config check'
save 'kind: AuthorizationConfiguration' authorization.yaml

page security/admission
save 'kind: AdmissionConfiguration' admission.yaml
cat >> admission.yaml << EOF
- name: PodSecurity
  path: pod-security.yaml
- name: ValidatingAdmissionWebhook
  configuration:
    apiVersion: apiserver.config.k8s.io/v1
    kind: WebhookAdmissionConfiguration
    kubeConfigFile: $WORK/etc/binnacle/webhooks.kubeconfig
- name: ImagePolicyWebhook
  configuration:
    imagePolicy:
      kubeConfigFile: $WORK/etc/binnacle/image-policy.kubeconfig
      allowTTL: 300
      denyTTL: 30
      retryBackoff: 500
      defaultAllow: false
EOF
echo '{"apiVersion": "pod-security.admission.config.k8s.io/v1", "kind": "PodSecurityConfiguration"}' > pod-security.yaml
check --authentication-config authentication.yaml --authorization-config authorization.yaml \
  --admission-control-config-file admission.yaml --enable-admission-plugins EventRateLimit,ImagePolicyWebhook

page security/dynamic-admission
save 'kube-config-file' binnacle.yaml
page security/certificates
save 'root-ca-file' part.yaml
cat part.yaml >> binnacle.yaml
check --config binnacle.yaml

# The Pod Security defaults, in a running server.
page security/admission
save 'exemptions' binnacle.yaml
quietly binnacle dev --data-dir DATA --config binnacle.yaml
eventually refuses 'violates PodSecurity' kubectl run root --image=busybox --privileged
