# RequestTracerTest sends traces to a fake collector.
page operations/monitoring
save 'kind: TracingConfiguration' tracing.yaml
quietly binnacle config check --data-dir DATA --tracing-config-file tracing.yaml

# PluginFolderIT covers the error message for a plugin's section.
page reference/configuration
save 'data-dir:' binnacle.yaml
run 'config check'
run 'config print'
printed 'secure-port: 6443'
prints 'secure-port: 7443' env BINNACLE_SECURE_PORT=7443 binnacle config print --config binnacle.yaml
