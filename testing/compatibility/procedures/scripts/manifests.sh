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
run 'config check'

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
