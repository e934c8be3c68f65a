data=$DOCS/../testing/compatibility/procedures/data
cp "$data/web.py" web
quietly binnacle dev --data-dir DATA
quietly kubectl apply --filename "$data/web.yaml"
quietly kubectl rollout status deployment/web
pod=/api/v1/namespaces/default/pods/$(kubectl get pods --output 'jsonpath={.items[0].metadata.name}')
service=/api/v1/namespaces/default/services/web:80
eventually refuses 'binnacle run deployment/web -n default' kubectl get --raw "$service/proxy/color"

page guides/local-programs
save '--container web' web.sh 'binnacle run=exec binnacle run --no-mount-namespace'
quietly until-ready ' is ready$' bash web.sh
printed 'in-cluster configuration is not available'
printed 'port 6443 is in use'
prints 'color=blue preload=None' kubectl logs deployment/web
prints blue kubectl get --raw "$service/proxy/color"
refuses 'is not mapped' kubectl get --raw "$pod:6443/proxy/"
refuses 'another "binnacle run"' binnacle run deployment/web --wait 1s -- true

kill -9 "$(tail --lines=1 servers)"
eventually prints '"exitCode":137' kubectl get --raw "$pod"
refuses 'is simulated' kubectl get --raw "$pod/proxy/color"
prints 'color=blue' kubectl logs --previous deployment/web

save '--port 9090' web.sh
quietly until-ready ' is ready$' bash web.sh
quietly until-ready '^Forwarding from' kubectl port-forward service/web 8000:80
prints blue curl --silent http://127.0.0.1:8000/color
quietly kubectl patch configmap site --patch '{"data": {"color": "green"}}'
eventually prints green curl --silent http://127.0.0.1:8000/color

quietly kubectl create --filename - << YAML
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.web.example.com}
spec: {group: web.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: web}}
YAML
eventually prints APIResourceList kubectl get --raw /apis/web.example.com/v1
quietly kubectl delete apiservice v1.web.example.com

quietly kubectl patch configmap site --patch '{"data": {"healthy": null}}'
eventually refuses 'no endpoints available' kubectl get --raw "$service/proxy/color"

printf '#!/bin/sh\necho migrated\nexit 3\n' > migrate
chmod +x migrate
save 'job/migrate' migrate.sh
quietly until-ready 'waiting: job/migrate does not exist' bash migrate.sh
quietly kubectl create job migrate --image=migrate
eventually prints '"exitCode":3' kubectl get --raw /api/v1/namespaces/default/pods
prints migrated kubectl logs --selector job-name=migrate --ignore-errors

tail --follow /dev/null &
owner=$!
binnacle run job/never --wait 5m --owner-pid "$owner" -- true 2> owned.log &
eventually prints 'waiting: job/never' cat owned.log
kill "$owner"
eventually prints 'the process of --owner-pid has exited' cat owned.log

quietly kubectl create clusterrolebinding ann --clusterrole=cluster-admin --user=ann
refuses 'only members of system:masters' kubectl --as ann create --raw /binnacle/local-processes --filename - <<< '{}'
stop DATA
quietly binnacle server --data-dir MEMBER --name a --init
refuses 'accepts no local processes' binnacle run deployment/web --data-dir MEMBER -- true
