package io.binnacle.controllers.certificate;

import java.util.regex.Pattern;
import java.util.Set;
import java.util.Optional;
import java.util.Map;
import java.util.List;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;

/// The DNS names and IP addresses for which a Node gets serving certificates. They are in a
/// ConfigMap, because a kubelet can change its Node, and so can the network plugins on its machine.
///
/// @param hosts in the form of [HostNames#canonical]
/// @param owners the UIDs of the Nodes with which the ConfigMap is deleted
record PinnedHosts(String node, Set<String> hosts, List<String> owners) {
  private static final String NAMESPACE = "kube-system";
  private static final String PREFIX = "serving-hosts.";
  private static final String HOSTS = "hosts";
  private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");

  static ObjectKey key(String node) {
    return new ObjectKey(NAMESPACE, PREFIX + node);
  }

  /// Whether the name of the ConfigMap would be valid.
  static boolean arePossibleFor(Node node) {
    return NameRules.dnsSubdomain(key(node.name()).name()).isEmpty();
  }

  /// Returns empty for any other ConfigMap.
  static Optional<PinnedHosts> of(ConfigMap configMap) {
    if (!configMap.namespace().equals(NAMESPACE) || !configMap.name().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(
        new PinnedHosts(
            configMap.name().substring(PREFIX.length()),
            SEPARATOR
                .splitAsStream(configMap.data().find(HOSTS).orElse(""))
                .filter(host -> !host.isEmpty())
                .map(HostNames::canonical)
                .collect(HashTables.toSet()),
            configMap.metadata().ownerReferences().stream().map(OwnerReference::uid).toList()));
  }

  static ConfigMap configMap(Node node, List<String> hosts) {
    OwnerReference owner =
        new OwnerReference()
            .withApiVersion("v1")
            .withKind("Node")
            .withName(node.name())
            .withUid(node.uid());
    return new ConfigMap()
        .withMetadata(
            new ObjectMeta()
                .withNamespace(NAMESPACE)
                .withName(key(node.name()).name())
                .withOwnerReferences(List.of(owner)))
        .withData(Map.of(HOSTS, String.join(",", hosts)));
  }

  /// Whether they are those of a deleted Node with the same name.
  boolean areOutdatedBy(Node current) {
    return !owners.isEmpty() && !owners.contains(current.uid());
  }
}
