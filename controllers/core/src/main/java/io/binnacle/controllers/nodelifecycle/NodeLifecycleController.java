package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.nodelifecycle.ZoneEvictions.Finding;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Taints the nodes that have failed.
///
/// Heartbeats are only recorded. Every few seconds a pass over all nodes in memory finds those that
/// have been silent for too long or whose taints are out of date, and only these are reconciled.
public final class NodeLifecycleController implements Controller {
  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");
  private static final String LEASE_NAMESPACE = "kube-node-lease";

  /// The key of the pass over all nodes. No node can have this name.
  private static final ObjectKey ALL_NODES = new ObjectKey("", "(all nodes)");

  /// How soon changes of nodes cause a pass. Many changes cause one.
  private static final Duration SOON = Duration.ofMillis(100);

  private static final String EXCLUDED = "node.kubernetes.io/exclude-disruption";

  private final NodeLifecycleSettings settings;
  private final Informer nodes;
  private final Informer pods;
  private final Clock clock;
  private final Heartbeats heartbeats;
  private final ZoneEvictions evictions;
  private final NodeUpdates updates;
  private Optional<ReconcileQueue> queue = Optional.empty();

  public NodeLifecycleController(NodeLifecycleSettings settings, PluginContext context) {
    this.settings = settings;
    this.nodes = context.informer(Nodes.RESOURCE);
    this.pods = context.informer(Pods.RESOURCE);
    this.clock = context.clock();
    this.heartbeats = new Heartbeats(settings);
    this.evictions = new ZoneEvictions(settings);
    this.updates =
        new NodeUpdates(settings, heartbeats, evictions, new PodsByNode(pods), context.clock());
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    this.queue = Optional.of(queue);
  }

  @Override
  public int workers() {
    return 8;
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(LEASES, this::leaseChanged),
        new ChangeTrigger(Nodes.RESOURCE, this::nodeChanged),
        new ChangeTrigger(Pods.RESOURCE, this::podChanged));
  }

  private Collection<ObjectKey> leaseChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    after
        .filter(lease -> ObjectMeta.namespace(lease).equals(LEASE_NAMESPACE))
        .filter(lease -> !renewal(before).equals(renewal(after)))
        .ifPresent(lease -> heartbeats.note(ObjectMeta.name(lease)));
    return List.of();
  }

  private static Optional<String> renewal(Optional<ObjectValue> lease) {
    return lease.flatMap(object -> object.text("spec", "renewTime"));
  }

  private Collection<ObjectKey> nodeChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.isPresent() && after.isPresent()) {
      if (!heartbeat(before.get()).equals(heartbeat(after.get()))) {
        heartbeats.note(ObjectMeta.name(after.get()));
      }
      if (NodeState.of(before.get()).equals(NodeState.of(after.get()))) {
        return List.of();
      }
    }
    if (after.isEmpty()) {
      // This must not wait until the node is reconciled: by then there may be a new node of that
      // name.
      before.map(ObjectMeta::name).ifPresent(heartbeats::forget);
    }
    queue.ifPresent(keys -> keys.addAfter(ALL_NODES, SOON));
    return after.or(() -> before).map(ObjectMeta::key).stream().toList();
  }

  private static Optional<String> heartbeat(ObjectValue node) {
    return Conditions.find(node, "Ready").flatMap(ready -> ready.text("lastHeartbeatTime"));
  }

  /// Selects pods that were assigned to a failed node, or whose assignment was received late.
  private Collection<ObjectKey> podChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return after
        .filter(pod -> !Pods.node(pod).isEmpty() && Pods.isReady(pod))
        .filter(pod -> !before.map(Pods::node).equals(Optional.of(Pods.node(pod))))
        .filter(pod -> nodeOf(pod).filter(Nodes::isReady).isEmpty())
        .map(ObjectMeta::key)
        .stream()
        .toList();
  }

  private Optional<ObjectValue> nodeOf(ObjectValue pod) {
    return nodes.get(Nodes.key(Pods.node(pod)));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    if (key.equals(ALL_NODES)) {
      return checkAllNodes();
    }
    if (!key.namespace().isEmpty()) {
      Optional<ObjectValue> pod = pods.get(key);
      if (pod.flatMap(this::nodeOf).filter(NodeLifecycleController::hasFailed).isPresent()) {
        new PodReadiness(client, clock).markNotReady(pod.stream().toList());
      }
      return new Result.Done();
    }
    Optional<ObjectValue> node = nodes.get(key);
    if (node.isPresent()) {
      updates.update(node.get(), client);
    } else {
      updates.forget(key.name(), client);
    }
    return new Result.Done();
  }

  /// Whether the condition `Ready` of the node is `False` or `Unknown`.
  private static boolean hasFailed(ObjectValue node) {
    return Nodes.readiness(node).isPresent() && !Nodes.isReady(node);
  }

  /// Finds the nodes that must be reconciled.
  private Result checkAllNodes() {
    Instant now = clock.instant();
    List<ObjectValue> all = nodes.list("");
    if (all.isEmpty()) {
      return new Result.Done();
    }
    heartbeats.check(all, now);
    boolean wasStopped = evictions.isStopped();
    List<Finding> findings = all.stream().map(this::find).toList();
    Optional<Duration> next = evictions.update(findings, now);
    if (wasStopped && !evictions.isStopped()) {
      heartbeats.restart();
    }
    for (int i = 0; i < all.size(); i++) {
      ObjectValue node = all.get(i);
      // Most nodes are ready and have no taints: nothing can be out of date.
      boolean isHealthy = findings.get(i).isReady() && node.items("spec", "taints").isEmpty();
      if (!isHealthy && updates.isNeeded(node, now)) {
        queue.ifPresent(keys -> keys.add(ObjectMeta.key(node)));
      }
    }
    Duration untilNextPass =
        next.filter(delay -> delay.compareTo(settings.nodeMonitorPeriod()) < 0)
            .orElse(settings.nodeMonitorPeriod());
    if (next.isPresent() || heartbeats.isAnyOverdue()) {
      // Makes the next pass a deadline. A test that advances the clock may skip routine passes.
      queue.ifPresent(keys -> keys.addAfter(ALL_NODES, untilNextPass));
    }
    return new Result.Again(untilNextPass);
  }

  private Finding find(ObjectValue node) {
    String name = ObjectMeta.name(node);
    boolean isSilent = heartbeats.isSilent(name);
    Optional<ObjectValue> ready = Conditions.find(node, "Ready");
    boolean isReady =
        !isSilent && ready.filter(condition -> condition.hasTextAt("True", "status")).isPresent();
    boolean isKnown = ready.isPresent() || isSilent;
    return new Finding(
        name,
        ZoneState.zoneOf(node),
        isReady,
        !ObjectMeta.labels(node).has(EXCLUDED),
        isKnown && !isReady && NodeTaints.failureTaints(node).isEmpty(),
        ready.flatMap(condition -> condition.text("lastTransitionTime")).orElse(""));
  }
}
