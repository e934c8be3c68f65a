page guides/manifests
mkdir crds
cat > crds/widgets.yaml << 'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
cat > app.yaml << 'END'
apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: nginx
      imagee: nginx
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: first}
END
failing=1 run 'config check'
sample 'binnacle: app.yaml:9: Pod "web": unknown field "spec.containers[0].imagee"'
sed --in-place /imagee/d app.yaml
failing=1 run 'config check'
printed 'is its CRD among the manifests?'
prints 'the configuration is valid' binnacle config check --manifests crds/ --manifests - < app.yaml

# Only what a kustomization lists is loaded, in the form that it specifies.
mkdir overlay
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}' > overlay/settings.yaml
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: unlisted}}' > overlay/unlisted.yaml
echo '{namePrefix: dev-, resources: [settings.yaml]}' > overlay/kustomization.yaml
quietly binnacle dev --data-dir DATA --manifests overlay
quietly kubectl get configmap dev-settings
refuses 'not found' kubectl get configmap unlisted
stop DATA

run '--manifests crds/'
export KUBECONFIG=$WORK/binnacle-data/admin.kubeconfig
prints 'first' kubectl get widgets
quietly kubectl create deployment api --image=nginx --replicas=2
quietly kubectl rollout status deployment api
identities='{range .items[*]}{.metadata.uid} {.metadata.ownerReferences[*].uid}{"\n"}{end}'
before=$(kubectl get deployments,replicasets,pods,widgets -o "jsonpath=$identities")
run 'api-resources'
stop binnacle-data

run '--data-dir repro'
export KUBECONFIG=$WORK/repro/admin.kubeconfig
quietly kubectl rollout status deployment api
test "$(kubectl get deployments,replicasets,pods,widgets -o "jsonpath=$identities")" = "$before"
