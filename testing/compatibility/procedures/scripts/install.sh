# Starts two servers from the package's configuration files. The package's own tests cover the rest of the page.
page operations/install
save 'init: true' node-1.yaml 0.0.0.0=127.0.0.1 node-1.example.com=127.0.0.1
quietly binnacle server --config node-1.yaml
read -r token hash < <(binnacle member token --config node-1.yaml)
save 'ca-hash:' node-2.yaml lib/binnacle=lib/binnacle-2 0.0.0.0=127.0.0.2 node-1.example.com=127.0.0.1 \
  node-2.example.com=127.0.0.2 "TOKEN=$token" "sha256:HASH=$hash"
quietly binnacle server --config node-2.yaml
prints node-2 binnacle member list --config node-1.yaml

# The first server restarts without init.
stop
sed --in-place '/^init:/d' node-1.yaml
quietly binnacle server --config node-1.yaml &
quietly binnacle server --config node-2.yaml
wait $!
prints node-1 binnacle member list --config node-2.yaml
