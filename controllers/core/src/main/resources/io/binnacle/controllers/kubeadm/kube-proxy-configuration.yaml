apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
bindAddress: $bindAddress
clusterCIDR: $podSubnet
clientConnection: {kubeconfig: /var/lib/kube-proxy/kubeconfig.conf}
