# The configuration of binnacle.service. Every flag of "binnacle server --help-all" is a key here.
# After a change: binnacle config check && systemctl restart binnacle

data-dir: /var/lib/binnacle

# As it is, this file runs one server that only this machine reaches. Create its cluster once: binnacle init
name: node-1

# For several servers, replace that key with these before the first start. The file is the same on all of them.
#servers: [node-1.example.com, node-2.example.com, node-3.example.com]
#cluster-secret-file: /etc/binnacle/cluster-secret

# Lets a load balancer remove a stopping server. For more than 40s, raise TimeoutStopSec of the service too.
#shutdown-delay-duration: 15s

# The name of a load balancer in front of the servers.
#tls-san: [api.example.com]

# Simulated Nodes, on which Pods seem to run.
#nodes: 1

# Backups are in /var/lib/binnacle/backups. Keep a copy of their key, /var/lib/binnacle/pki/backup.key.
# For another disk, first: install -d -m 700 -o binnacle -g binnacle /var/backups/binnacle
#backup-dir: /var/backups/binnacle
#backup-key-file: /etc/binnacle/backup.key

#plugins-dir: /usr/local/lib/binnacle
