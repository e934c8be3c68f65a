page operations/doctor
quietly binnacle dev --data-dir DATA

quietly kubectl create namespace shop
quietly kubectl create rolebinding ci -n shop --clusterrole=view --user=ci
quietly binnacle kubeconfig create --data-dir DATA --user ci --output ci.kubeconfig
refuses 'add --allow-incomplete' binnacle doctor --workloads -n shop --kubeconfig ci.kubeconfig
prints 'no problems' binnacle doctor --workloads -n shop --kubeconfig ci.kubeconfig --allow-incomplete

quietly kubectl create deployment checkout -n shop --image=app --replicas=0
quietly kubectl patch deployment checkout -n shop --patch '{"spec": {"replicas": 3, "template": {"metadata": {"annotations":
  {"binnacle.io/duration": "1s", "binnacle.io/exit-code": "1", "binnacle.io/ready-delay": "never"}}}}}'
eventually refuses '"count": 3' binnacle doctor --workloads -o json
failing=2 run 'binnacle doctor --workloads' 60s=1s
sample 'CRITICAL  CrashLoopBackOff: Deployment shop/checkout (3 Pods, '
sample 'container app exited with code 1'
refuses 'CrashLoopBackOff' binnacle doctor --workloads -n shop --kubeconfig ci.kubeconfig
refuses 'you may not list Pods in all namespaces' binnacle doctor --workloads --kubeconfig ci.kubeconfig
