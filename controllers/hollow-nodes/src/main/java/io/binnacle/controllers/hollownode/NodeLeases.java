package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Renews the Leases of hollow nodes every ten seconds, as kubelets do to show that their nodes are
/// alive. Renews them in groups, which spreads the work over time, while the store can commit the
/// Leases of a group together. Thread-safe.
final class NodeLeases {
  static final String NAMESPACE = "kube-node-lease";

  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");
  private static final GroupVersionKind NODE = new GroupVersionKind("", "v1", "Node");
  private static final int DURATION_SECONDS = 40;
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// The namespace in the keys by which groups are queued. No object has such a namespace, since
  /// names contain no spaces.
  private static final String GROUP_NAMESPACE = "groups of leases";

  private static final int GROUP_COUNT = 100;
  private static final int NOT_FOUND = 404;

  private static final Function<ObjectValue, List<String>> BY_GROUP = NodeLeases::groupsOf;

  private final Informer.Index nodesByGroup;
  private final Clock clock;

  /// The last written version of each Lease, by the name of its node.
  private final Map<String, ObjectValue> leases = new ConcurrentHashMap<>();

  NodeLeases(Informer nodes, Clock clock) {
    this.nodesByGroup = nodes.index(BY_GROUP);
    this.clock = clock;
  }

  private static List<String> groupsOf(ObjectValue node) {
    return HollowNodes.isHollow(node) ? List.of(group(ObjectMeta.name(node))) : List.of();
  }

  private static String group(String node) {
    return Integer.toString(Math.floorMod(node.hashCode(), GROUP_COUNT));
  }

  /// Returns the key to reconcile for the Lease of a node.
  static ObjectKey key(String node) {
    return new ObjectKey(GROUP_NAMESPACE, group(node));
  }

  static boolean isKey(ObjectKey key) {
    return key.namespace().equals(GROUP_NAMESPACE);
  }

  /// Renews the Leases of a group if they are due, and creates those that are missing.
  Result renew(ObjectKey group, ControllerClient client) throws SpiException, InterruptedException {
    List<ObjectValue> nodes = nodesByGroup.get(group.name());
    if (nodes.isEmpty()) {
      return new Result.Done();
    }
    Instant now = clock.instant();
    Instant scheduledRenewal = latestScheduledRenewal(group, now);
    List<ObjectValue> due =
        nodes.stream()
            .filter(
                node -> renewTime(node).filter(time -> !time.isBefore(scheduledRenewal)).isEmpty())
            .toList();
    ConcurrentCalls.forEach(due, node -> renew(node, now, client)).check();
    return new Result.Again(Duration.between(clock.instant(), scheduledRenewal.plus(INTERVAL)));
  }

  /// Returns the latest scheduled renewal of a group. The renewals of the groups are spread evenly
  /// over the interval.
  private static Instant latestScheduledRenewal(ObjectKey group, Instant now) {
    long interval = INTERVAL.toMillis();
    long phase = Integer.parseInt(group.name()) * interval / GROUP_COUNT;
    return now.minusMillis(Math.floorMod(now.toEpochMilli() - phase, interval));
  }

  private Optional<Instant> renewTime(ObjectValue node) {
    return Optional.ofNullable(leases.get(ObjectMeta.name(node)))
        .flatMap(lease -> Timestamps.parse(lease.text("spec", "renewTime")));
  }

  private void renew(ObjectValue node, Instant now, ControllerClient client) throws SpiException {
    String name = ObjectMeta.name(node);
    Optional<ObjectValue> existing = Optional.ofNullable(leases.remove(name));
    if (existing.isEmpty()) {
      existing = client.fetch(LEASES, new ObjectKey(NAMESPACE, name), "");
    }
    ObjectValue spec =
        ObjectValue.builder()
            .put("holderIdentity", name)
            .put("leaseDurationSeconds", DURATION_SECONDS)
            .put("renewTime", Timestamps.micros(now))
            .build();
    try {
      ObjectValue written =
          existing.isPresent()
              ? client.update(LEASES, "", existing.get().with("spec", spec))
              : client.create(LEASES, NAMESPACE, newLease(node, spec));
      leases.put(name, written);
    } catch (ControllerClient.ApiFailure e) {
      // Someone deleted the Lease: the next attempt creates it.
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
  }

  private static ObjectValue newLease(ObjectValue node, ObjectValue spec) {
    String name = ObjectMeta.name(node);
    ObjectValue owner =
        new OwnerReference(
                NODE,
                name,
                ObjectMeta.uid(node),
                /* isController= */ false,
                /* blocksDeletion= */ false)
            .toValue()
            .without("controller")
            .without("blockOwnerDeletion");
    return ObjectValue.builder()
        .put("apiVersion", LEASES.apiVersion())
        .put("kind", "Lease")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", name)
                .put("ownerReferences", ListValue.of(owner))
                .build())
        .put("spec", spec)
        .build();
  }

  /// Forgets the Lease of a node that is gone.
  void forget(String node) {
    leases.remove(node);
  }
}
