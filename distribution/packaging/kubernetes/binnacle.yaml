# The configuration of all nodes (docs/reference/configuration.md). When a change is applied, they restart one by one.
# Names and addresses are in statefulset.yaml.
logging-format: json
