package io.binnacle.options;

/// The options of the endpoint for etcd's clients.
///
/// @param storeOnly whether the node serves no Kubernetes API besides
/// @param bindAddress the address on which the endpoint listens
/// @param hasInsecurePort whether it also accepts local clients without a certificate
/// @param quotaBytes the limit for the keys and values of its clients; 0 for none
/// @param starter starts the endpoint
public record EtcdEndpointOptions(
    boolean storeOnly,
    String bindAddress,
    boolean hasInsecurePort,
    long quotaBytes,
    EtcdEndpoint.Starter starter) {}
