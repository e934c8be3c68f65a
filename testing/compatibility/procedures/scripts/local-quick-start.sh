page getting-started/local-cluster
run 'java -jar binnacle.jar'
sample 'binnacle is ready at https://127.0.0.1:6443 (kubeconfig: binnacle-data/admin.kubeconfig)'
run 'rollout status'
sample 'deployment.apps/web created'
sample 'deployment "web" successfully rolled out'
run 'kubectl get pods'
printed 'Running'
printed 'hollow-0'
run 'kubectl proxy'
quietly curl --silent --fail --location http://127.0.0.1:8001/binnacle/ui

# The state survives a restart.
stop
run 'java -jar binnacle.jar'
quietly kubectl get deployment web
stop
