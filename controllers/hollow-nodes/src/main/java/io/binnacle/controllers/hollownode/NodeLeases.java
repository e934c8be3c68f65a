package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.WriteResult;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.coordination.v1.Lease;
import io.binnacle.views.coordination.v1.LeaseSpec;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Renews the Leases of hollow nodes every ten seconds, as kubelets do to show that their nodes are
/// alive. Renews them in groups, which spreads the work over time, while the store can commit the
/// Leases of a group together. Thread-safe.
final class NodeLeases {
  static final String NAMESPACE = "kube-node-lease";

  private static final int DURATION_SECONDS = 40;
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// The namespace in the keys by which groups are queued. No object has such a namespace, since
  /// names contain no spaces.
  private static final String GROUP_NAMESPACE = "groups of leases";

  private static final int GROUP_COUNT = 100;

  private static final Indexer<Node> BY_GROUP = new Indexer<>(Node.TYPE, NodeLeases::groupsOf);

  private final TypedInformer.Index<Node> nodesByGroup;
  private final Clock clock;

  /// The last written version of each Lease, by the name of its node.
  private final Map<String, Lease> leases = new ConcurrentHashMap<>();

  /// The Leases that existed at the start and have not been renewed since.
  private final Map<String, Lease> inherited = new ConcurrentHashMap<>();

  private boolean hasListed;

  NodeLeases(TypedInformer<Node> nodes, Clock clock) {
    this.nodesByGroup = nodes.index(BY_GROUP);
    this.clock = clock;
  }

  private static List<String> groupsOf(Node node) {
    return HollowNodes.isHollow(node.json()) ? List.of(group(node.name())) : List.of();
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
  Result renew(ObjectKey group, TypedClient client) throws SpiException, InterruptedException {
    List<Node> nodes = nodesByGroup.get(group.name());
    if (nodes.isEmpty()) {
      return new Result.Done();
    }
    listOnce(client);
    Instant now = clock.instant();
    Instant scheduledRenewal = latestScheduledRenewal(group, now);
    List<Node> due =
        nodes.stream()
            .filter(
                node -> renewTime(node).filter(time -> !time.isBefore(scheduledRenewal)).isEmpty())
            .toList();
    for (WriteResult<Lease> result : client.writeAll(due, node -> renew(node, now, client))) {
      // After 404, someone has deleted the Lease: the next attempt creates it.
      if (result instanceof WriteResult.Failed<Lease>(ApiFailure failure)
          && !NOT_FOUND.matches(failure)) {
        throw failure;
      }
    }
    return new Result.Again(Duration.between(clock.instant(), scheduledRenewal.plus(INTERVAL)));
  }

  /// Saves a request for each node after a restart or a failover.
  private synchronized void listOnce(TypedClient client) throws SpiException {
    if (!hasListed) {
      client.untyped().list(Lease.TYPE.resource(), NAMESPACE).stream()
          .map(Lease::of)
          .forEach(lease -> inherited.put(lease.name(), lease));
      hasListed = true;
    }
  }

  /// Returns the latest scheduled renewal of a group. The renewals of the groups are spread evenly
  /// over the interval.
  private static Instant latestScheduledRenewal(ObjectKey group, Instant now) {
    long interval = INTERVAL.toMillis();
    long phase = Integer.parseInt(group.name()) * interval / GROUP_COUNT;
    return now.minusMillis(Math.floorMod(now.toEpochMilli() - phase, interval));
  }

  private Optional<Instant> renewTime(Node node) {
    return Optional.ofNullable(leases.get(node.name())).flatMap(lease -> lease.spec().renewTime());
  }

  private Lease renew(Node node, Instant now, TypedClient client) throws ApiFailure {
    String name = node.name();
    Optional<Lease> existing =
        Optional.ofNullable(leases.remove(name))
            .or(() -> Optional.ofNullable(inherited.remove(name)));
    if (existing.isEmpty()) {
      existing = client.fetch(Lease.TYPE, new ObjectKey(NAMESPACE, name));
    }
    var spec =
        new LeaseSpec()
            .withHolderIdentity(name)
            .withLeaseDurationSeconds(DURATION_SECONDS)
            .withRenewTime(now);
    Lease written =
        existing.isPresent()
            ? client.update(existing.get().withSpec(spec))
            : client.create(NAMESPACE, newLease(node, spec));
    leases.put(name, written);
    return written;
  }

  private static Lease newLease(Node node, LeaseSpec spec) {
    var owner =
        new OwnerReference()
            .withApiVersion("v1")
            .withKind("Node")
            .withName(node.name())
            .withUid(node.uid());
    return new Lease()
        .withMetadata(new ObjectMeta().withName(node.name()).withOwnerReferences(List.of(owner)))
        .withSpec(spec);
  }

  /// Forgets the Lease of a node that is gone.
  void forget(String node) {
    leases.remove(node);
    inherited.remove(node);
  }
}
