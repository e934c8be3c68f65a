package io.binnacle.cluster.presence;

import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// A server's entry in the ConfigMap `kube-system/binnacle-server-addresses`: the DNS names and IP
/// addresses by which clients reach it, one per line.
///
/// A kubelet with a certificate for one of them could impersonate the server. The entry therefore
/// outlasts the server's process, unlike its identity Lease and its endpoint.
///
/// @param server the server's name, unique in its cluster
public record ServerAddresses(String server, List<String> hosts) implements BootstrapObjects {
  /// The controller that reads the ConfigMap. A cluster without it does not have the ConfigMap.
  public static final String READER = "kubelet-serving-approver-controller";

  public ServerAddresses {
    hosts = List.copyOf(hosts);
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", "binnacle-server-addresses")
            .put("namespace", "kube-system")
            .build();
    return List.of(
        withEntry(
            ObjectValue.builder()
                .put("kind", "ConfigMap")
                .put("apiVersion", "v1")
                .put("metadata", metadata)
                .build()));
  }

  @Override
  public ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    return withEntry(existing);
  }

  private ObjectValue withEntry(ObjectValue configMap) {
    return configMap.withAt(Value.of(String.join("\n", hosts)), "data", server);
  }
}
