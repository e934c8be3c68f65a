page guides/controllers
run '--ephemeral' '--ephemeral=--ephemeral --data-dir ephemeral'
prints 'hollow-0' env KUBECONFIG=ephemeral/admin.kubeconfig kubectl get nodes
stop

# One configuration file with the sections of both pages.
save 'enabled-controllers' binnacle.yaml
save 'scheduler.yaml' part.yaml
echo '{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}' > etc/binnacle/scheduler.yaml
sed 1d part.yaml >> binnacle.yaml
page guides/hollow-nodes
save 'hollow-nodes:' part.yaml
sed 1d part.yaml >> binnacle.yaml

run '--nodes 3'
run 'kubectl get nodes'
eventually prints 'hollow-2' kubectl get nodes --selector disk=ssd,topology.kubernetes.io/zone=c
save 'binnacle.io/exit-code' pod.yaml 5s=1s
printf '  name: crashing\napiVersion: v1\nkind: Pod\nspec: {containers: [{name: web, image: nginx}]}\n' >> pod.yaml
quietly kubectl create -f pod.yaml
eventually prints '"exitCode":1' kubectl get pod crashing -o 'jsonpath={.status}'
stop
