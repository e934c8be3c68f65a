package io.binnacle.controllers.nodelifecycle;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.controllers.nodelifecycle.ZoneEvictions.Finding;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Taint;
import io.binnacle.views.meta.v1.Condition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Taints the nodes that have failed.
///
/// Every few seconds a pass over all nodes and their Leases in memory finds the nodes that have
/// been silent for too long or whose taints are out of date, and only these are reconciled.
public final class NodeLifecycleController extends QueueingController {

  /// The key of the pass over all nodes. No node can have this name.
  private static final ObjectKey ALL_NODES = new ObjectKey("", "(all nodes)");

  /// How soon changes of nodes cause a pass. Many changes cause one.
  private static final Duration SOON = Duration.ofMillis(100);

  /// Keeps the passes from taking a whole CPU core while thousands of nodes register.
  private static final Duration DELAY_PER_NODE = Duration.ofNanos(500_000);

  /// The parts of a node that the controller reacts to. A heartbeat changes none of them.
  private record NodeState(
      List<String> conditions, List<Taint> taints, boolean isUnschedulable, ObjectValue labels) {
    static NodeState of(Node node) {
      return new NodeState(
          node.status().conditions().stream().map(it -> it.type() + it.status()).toList(),
          node.spec().taints(),
          node.spec().unschedulable(),
          node.labels().json());
    }
  }

  private final NodeLifecycleSettings settings;
  private final TypedInformer<Node> nodes;
  private final TypedInformer<Pod> pods;
  private final PodsByNode podsByNode;
  private final ControllerStartup startup = new ControllerStartup();
  private final Clock clock;
  private final Heartbeats heartbeats;
  private final NodeLeasePoller leases;
  private final ZoneEvictions evictions;
  private final NodeUpdates updates;
  private volatile int nodeCount;

  public NodeLifecycleController(NodeLifecycleSettings settings, PluginContext context) {
    this.settings = settings;
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.podsByNode = new PodsByNode(pods);
    this.clock = context.clock();
    this.heartbeats = new Heartbeats(settings);
    this.evictions = new ZoneEvictions(settings);
    this.leases =
        new NodeLeasePoller(
            context.objects(),
            FeatureGate.NODE_CONTROLLER_LEASE_CIRCUIT_BREAKER.isEnabledIn(
                context.kubernetesFeatures()));
    this.updates = new NodeUpdates(heartbeats, leases, evictions, podsByNode, context.clock());
  }

  @Override
  public int workers() {
    return 8;
  }

  /// Failed nodes must be found however long the backlog is after a failover.
  @Override
  public boolean isUrgent(ObjectKey key) {
    return key.equals(ALL_NODES);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Node.TYPE, this::nodeChanged),
        Triggers.onChange(Node.TYPE, this::podsOfFailureDuringStartup),
        Triggers.onChange(Pod.TYPE, this::podChanged));
  }

  private Collection<ObjectKey> nodeChanged(Optional<Node> before, Optional<Node> after) {
    if (before.isPresent() && after.isPresent()) {
      if (!heartbeat(before.get()).equals(heartbeat(after.get()))) {
        heartbeats.note(after.get().name());
      }
      if (NodeState.of(before.get()).equals(NodeState.of(after.get()))) {
        return List.of();
      }
    }
    if (after.isEmpty()) {
      // This must not wait until the node is reconciled: by then there may be a new node of that
      // name.
      before.map(Node::name).ifPresent(heartbeats::forget);
    }
    queue.addAfter(
        ALL_NODES, Collections.max(List.of(SOON, DELAY_PER_NODE.multipliedBy(nodeCount))));
    return after.or(() -> before).map(Node::key).stream().toList();
  }

  /// The leader that has found a failure may stop before it has marked the node's pods.
  private Collection<ObjectKey> podsOfFailureDuringStartup(
      Optional<Node> before, Optional<Node> after) {
    if (startup.isOver() || before.filter(Nodes::isReady).isEmpty()) {
      return List.of();
    }
    return after.filter(NodeLifecycleController::hasFailed).stream()
        .flatMap(node -> podsByNode.on(node.name()).stream())
        .filter(Pods::isReady)
        .map(Pod::key)
        .toList();
  }

  private static Optional<String> heartbeat(Node node) {
    return node.status()
        .conditions()
        .find(condition -> condition.type().equals("Ready"))
        .flatMap(ready -> ready.json().text("lastHeartbeatTime"));
  }

  /// Selects pods that were assigned to a failed node, or whose assignment was received late.
  private Collection<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    return after
        .filter(pod -> !pod.spec().nodeName().isEmpty() && Pods.isReady(pod))
        .filter(
            pod ->
                !before.map(it -> it.spec().nodeName()).equals(Optional.of(pod.spec().nodeName())))
        .filter(pod -> nodeOf(pod).filter(Nodes::isReady).isEmpty())
        .map(Pod::key)
        .stream()
        .toList();
  }

  private Optional<Node> nodeOf(Pod pod) {
    return nodes.get(Nodes.key(pod.spec().nodeName()));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    startup.end();
    if (key.equals(ALL_NODES)) {
      return checkAllNodes(client);
    }
    if (!key.namespace().isEmpty()) {
      Optional<Pod> pod = pods.get(key);
      if (pod.flatMap(this::nodeOf).filter(NodeLifecycleController::hasFailed).isPresent()) {
        new PodReadiness(client, clock).markNotReady(pod.stream().toList());
      }
      return new Result.Done();
    }
    Optional<Node> node = nodes.get(key);
    if (node.isPresent()) {
      updates.update(node.get(), client);
    } else {
      updates.forget(key.name(), client);
    }
    return new Result.Done();
  }

  /// Whether the condition `Ready` of the node is `False` or `Unknown`.
  private static boolean hasFailed(Node node) {
    return Nodes.readiness(node).isPresent() && !Nodes.isReady(node);
  }

  /// Finds the nodes that must be reconciled.
  private Result checkAllNodes(TypedClient client) throws SpiException {
    Instant now = clock.instant();
    List<Node> all = nodes.list();
    nodeCount = all.size();
    if (all.isEmpty()) {
      return new Result.Done();
    }
    List<NodeSummary> summaries = all.stream().map(NodeSummary::of).toList();
    leases.pollRenewed().forEach(heartbeats::note);
    heartbeats.check(summaries, now);
    verifySilences(summaries, client);
    boolean wasStopped = evictions.isStopped();
    List<Finding> findings = summaries.stream().map(this::find).toList();
    Optional<Duration> next = evictions.update(findings, now);
    if (wasStopped && !evictions.isStopped()) {
      heartbeats.restart();
    }
    for (int i = 0; i < all.size(); i++) {
      // Most nodes are ready and have no taints: nothing can be out of date.
      if (!findings.get(i).isReady() || summaries.get(i).hasTaints()) {
        queueIfOutdated(all.get(i), now);
      }
    }
    Duration untilNextPass =
        next.filter(delay -> delay.compareTo(settings.nodeMonitorPeriod()) < 0)
            .orElse(settings.nodeMonitorPeriod());
    if (next.isPresent()
        || heartbeats.isAnyOverdue()
        || summaries.stream().anyMatch(this::mayFallSilent)) {
      // Makes the next pass a deadline. An embedded control plane may skip routine passes.
      queue.addAfter(ALL_NODES, untilNextPass);
    }
    return new Result.Again(untilNextPass);
  }

  /// Reads the Leases of the ready nodes that have fallen silent, before these count for their
  /// zones. Otherwise a cache that lags would stop or slow down evictions.
  private void verifySilences(List<NodeSummary> summaries, TypedClient client) throws SpiException {
    for (NodeSummary node : summaries) {
      if (heartbeats.isSilent(node.name())
          && reportsReady(node)
          && leases.hasUnseenRenewal(node.name(), client)) {
        heartbeats.note(node.name());
      }
    }
  }

  private static boolean reportsReady(NodeSummary node) {
    return node.ready().filter(condition -> condition.status().equals(Conditions.TRUE)).isPresent();
  }

  private void queueIfOutdated(Node node, Instant now) {
    if (updates.isNeeded(node, now)) {
      queue.add(node.key());
    }
  }

  /// Hollow nodes skip their heartbeats only together with the routine passes.
  private boolean mayFallSilent(NodeSummary node) {
    return !node.isHollow() && !heartbeats.isSilent(node.name());
  }

  private Finding find(NodeSummary node) {
    String name = node.name();
    boolean isSilent = heartbeats.isSilent(name);
    Optional<Condition> ready = node.ready();
    boolean isReady = !isSilent && reportsReady(node);
    boolean isKnown = ready.isPresent() || isSilent;
    return new Finding(
        name,
        node.zone(),
        isReady,
        node.isCounted(),
        isKnown && !isReady && !node.hasFailureTaints(),
        // Not parsed, since each pass reads it from every node.
        ready.flatMap(condition -> condition.json().text("lastTransitionTime")).orElse(""));
  }
}
