# kubeadm reads v1beta4 since 1.31, and fills in the fields that are missing here.
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: kubernetes
kubernetesVersion: $version
controlPlaneEndpoint: $endpoint
certificatesDir: /etc/kubernetes/pki
imageRepository: $imageRepository
networking: {dnsDomain: $dnsDomain, podSubnet: $podSubnet, serviceSubnet: $serviceSubnet}
