quietly binnacle dev --data-dir DATA --controllers='-*' --scheduler=false --nodes 0

# Prometheus starts first, because it takes five seconds to find its targets.
page operations/monitoring
run 'create serviceaccount prometheus'
save 'scrape_configs' prometheus.yml
echo 'global: {scrape_interval: 2s}' >> prometheus.yml
cp DATA/pki/ca.crt "$DOCS/monitoring/alerts.yaml" .
quietly until-ready 'ready to receive' prometheus --config.file=prometheus.yml --storage.tsdb.path=tsdb

page operations/flow-control
run 'grep -i pf-'
printed "$(kubectl get flowschema exempt -o 'jsonpath=Flowschema-Uid: {.metadata.uid}')"
run 'dump_priority_levels'
printed 'workload-low'

query() { curl --silent --fail http://127.0.0.1:9090/api/v1/"$1"; }
eventually prints '"job":"apiserver"' query 'query?query=apiserver_request_total'
eventually prints '"job":"etcd"' query 'query?query=etcd_server_has_leader'
prints '"alerting"' query rules
