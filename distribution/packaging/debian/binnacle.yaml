# The configuration of binnacle.service. Every flag of "binnacle server --help-all" is a key here.
# After a change: binnacle config check && systemctl restart binnacle

data-dir: /var/lib/binnacle

# As it is, this file runs one node that only this machine reaches.
# For several, give each a name and an address of its own before its first start.
name: node-1
#bind-address: 0.0.0.0
#advertise-address: node-1.example.com

# The first node begins the cluster.
init: true

# Each other node has these instead of init. "binnacle member token", on a node that runs, prints token and hash.
#join: https://node-1.example.com:6443
#token: TOKEN
#ca-hash: sha256:HASH

# The name of a load balancer before the nodes.
#tls-san: [api.example.com]

# Simulated Nodes, on which Pods seem to run.
#nodes: 1

# First: install -d -m 700 -o binnacle -g binnacle /var/backups/binnacle
#backup-dir: /var/backups/binnacle

#plugins-dir: /usr/local/lib/binnacle
