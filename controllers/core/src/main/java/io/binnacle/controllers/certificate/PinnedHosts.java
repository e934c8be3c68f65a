package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The DNS names and IP addresses for which a Node gets serving certificates. They are in a
/// ConfigMap, because a kubelet can change its Node, and so can the network plugins on its machine.
///
/// @param hosts in the form of [HostNames#canonical]
/// @param owners the UIDs of the Nodes with which the ConfigMap is deleted
/// @param openUntil until when requests may add hosts; [Instant#MAX] while the Node awaits its
///   cloud
record PinnedHosts(String node, Set<String> hosts, List<String> owners, Instant openUntil) {
  private static final String OPEN_UNTIL = "open-until";
  private static final String INITIALIZED = "initialized";

  /// Until it is removed, the cloud may add addresses to a Node. NodeRestriction lets a kubelet set
  /// it only when it creates the Node.
  private static final String UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";

  /// A cloud removes the taint before it writes the addresses, and the kubelet requests them later.
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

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
            configMap.metadata().ownerReferences().stream().map(OwnerReference::uid).toList(),
            configMap.data().find(OPEN_UNTIL).map(PinnedHosts::deadline).orElse(Instant.MIN)));
  }

  private static Instant deadline(String text) {
    try {
      return text.equals(INITIALIZED) ? Instant.MAX : Instant.parse(text);
    } catch (DateTimeParseException _) {
      return Instant.MIN;
    }
  }

  static boolean awaitsCloud(Node node) {
    return node.spec().taints().anyMatch(taint -> taint.key().equals(UNINITIALIZED));
  }

  boolean hasNoDeadline() {
    return openUntil.equals(Instant.MAX);
  }

  /// Returns the ConfigMap of a Node that its cloud has just initialized.
  static ConfigMap withDeadline(ConfigMap pin, Instant now) {
    return with(pin, OPEN_UNTIL, now.plus(GRACE_PERIOD).truncatedTo(ChronoUnit.SECONDS).toString());
  }

  static ConfigMap withAdded(ConfigMap pin, List<String> hosts) {
    return with(pin, HOSTS, pin.data().find(HOSTS).orElse("") + "," + String.join(",", hosts));
  }

  private static ConfigMap with(ConfigMap pin, String key, String value) {
    return ConfigMap.of(pin.json().withAt(Value.of(value), "data", key));
  }

  static ConfigMap configMap(Node node, List<String> hosts) {
    OwnerReference owner =
        new OwnerReference()
            .withApiVersion("v1")
            .withKind("Node")
            .withName(node.name())
            .withUid(node.uid());
    ConfigMap pin =
        new ConfigMap()
            .withMetadata(
                new ObjectMeta()
                    .withNamespace(NAMESPACE)
                    .withName(key(node.name()).name())
                    .withOwnerReferences(List.of(owner)))
            .withData(Map.of(HOSTS, String.join(",", hosts)));
    return awaitsCloud(node) ? with(pin, OPEN_UNTIL, INITIALIZED) : pin;
  }

  /// Whether they are those of a deleted Node with the same name.
  boolean areOutdatedBy(Node current) {
    return !owners.isEmpty() && !owners.contains(current.uid());
  }
}
