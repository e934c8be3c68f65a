# Files of the pages that name servers of others are checked here, and used with fakes by the tests in README.md.
check() { quietly binnacle config check --data-dir DATA "$@"; }
quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout ca.key -subj /CN=ca -out ca.crt
mkdir etc/audit
for copy in etc/audit/ca.crt etc/binnacle/ca.crt proxy-ca.crt; do
  cp ca.crt $copy
done

page audit
save 'kind: Policy' policy.yaml
save 'kind: Config' webhook.yaml
for name in webhook webhooks image-policy; do
  cp webhook.yaml etc/binnacle/$name.kubeconfig
done
cp webhook.yaml webhook.kubeconfig
run '--audit-webhook-config-file' 'dev=config check'

page authentication
run '--oidc-issuer-url' 'dev=config check'
save 'kind: AuthenticationConfiguration' authentication.yaml
save '--requestheader-client-ca-file' front-proxy.flags '\='

page authorization
run 'Node,RBAC' 'server=config check'
run 'RBAC,Webhook' 'server=config check'
save 'kind: AuthorizationConfiguration' authorization.yaml

page admission
save 'kind: AdmissionConfiguration' admission.yaml
echo '{"apiVersion": "pod-security.admission.config.k8s.io/v1", "kind": "PodSecurityConfiguration"}' > pod-security.yaml
page monitoring
save 'kind: TracingConfiguration' tracing.yaml
# shellcheck disable=SC2046 # a list of flags
check --authentication-config authentication.yaml $(< front-proxy.flags) --authorization-config authorization.yaml \
  --admission-control-config-file admission.yaml --enable-admission-plugins EventRateLimit,ImagePolicyWebhook \
  --tracing-config-file tracing.yaml

page admission-webhooks
save 'kube-config-file' binnacle.yaml
page certificates
save 'root-ca-file' part.yaml
cat part.yaml >> binnacle.yaml
check --config binnacle.yaml

page pod-security
save 'exemptions' binnacle.yaml
page controllers
save 'enabled-controllers' part.yaml
cat part.yaml >> binnacle.yaml
save 'scheduler.yaml' part.yaml
echo '{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}' > etc/binnacle/scheduler.yaml
sed 1d part.yaml >> binnacle.yaml
page nodes
save 'hollow-nodes:' part.yaml
sed 1d part.yaml >> binnacle.yaml

# The file with these sections, in a server.
export KUBECONFIG=$WORK/binnacle-data/admin.kubeconfig
run '--nodes 3' '--nodes 3=--nodes 3 --config binnacle.yaml' 'NAME =# ' 'hollow-0 =# ' '...='
eventually prints 'hollow-2' kubectl get nodes --selector disk=ssd,topology.kubernetes.io/zone=c
eventually refuses 'violates PodSecurity' kubectl run root --image=busybox --privileged
save 'binnacle.io/exit-code' pod.yaml 'metadata:=metadata:
  name: crashing' 5s=1s
printf 'apiVersion: v1\nkind: Pod\nspec: {containers: [{name: web, image: nginx}]}\n' >> pod.yaml
quietly kubectl create -f pod.yaml
eventually prints '"exitCode":1' kubectl get pod crashing -o 'jsonpath={.status}'
stop

# The plugin is not built here; PluginFolderIT has it.
page configuration
save 'data-dir:' binnacle.yaml '[required-label]=[]'
sed --in-place '/^admission:/,$d' binnacle.yaml
quietly binnacle config check --config binnacle.yaml
prints 'secure-port: 7443' env BINNACLE_SECURE_PORT=7443 binnacle config print --config binnacle.yaml
