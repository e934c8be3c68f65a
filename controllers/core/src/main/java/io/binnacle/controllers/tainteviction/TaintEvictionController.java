package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.common.ControllerStartup;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.pod.Disruption;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Deletes the pods of a node with a `NoExecute` taint that they do not tolerate, or tolerate only
/// for a time.
public final class TaintEvictionController extends QueueingController {
  private static final PodEviction EVICTION =
      new PodEviction(
          new Disruption(
              "DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint"),
          "TaintManagerEviction");

  private final TypedInformer<Node> nodes;
  private final TypedInformer<Pod> pods;
  private final PodsByNode podsByNode;
  private final Clock clock;
  private final ControllerStartup startup = new ControllerStartup();
  private final Map<ObjectKey, Planned> planned = new ConcurrentHashMap<>();

  /// A pod that tolerates the taints of its node only until a certain time.
  private record Planned(String uid, Instant due) {}

  public TaintEvictionController(PluginContext context) {
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.podsByNode = new PodsByNode(pods);
    this.clock = context.clock();
  }

  @Override
  public int workers() {
    return 8;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Node.TYPE, TaintEvictionController::nodeChanged),
        Triggers.onChange(Pod.TYPE, this::podChanged));
  }

  private static Collection<ObjectKey> nodeChanged(Optional<Node> before, Optional<Node> after) {
    return after
        .filter(node -> !taints(Optional.of(node)).equals(taints(before)))
        .map(Node::key)
        .stream()
        .toList();
  }

  private static List<Taint> taints(Optional<Node> node) {
    return node.map(object -> Taint.of(object.json(), Taint.NO_EXECUTE)).orElse(List.of());
  }

  private Collection<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    Pod pod = after.or(() -> before).orElseThrow();
    boolean isSame =
        before.isPresent()
            && after.isPresent()
            && before.get().spec().nodeName().equals(pod.spec().nodeName())
            && before.get().spec().tolerations().json().equals(pod.spec().tolerations().json());
    return !isSame && (planned.containsKey(pod.key()) || isOnTaintedNode(pod))
        ? List.of(pod.key())
        : List.of();
  }

  /// Until the first reconciliation, every tainted node is in the queue, and will find its pods.
  private boolean isOnTaintedNode(Pod pod) {
    return startup.isOver() && !pod.spec().nodeName().isEmpty() && !taintsOf(pod).isEmpty();
  }

  private List<Taint> taintsOf(Pod pod) {
    return taints(nodes.get(Nodes.key(pod.spec().nodeName())));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    startup.end();
    if (key.namespace().isEmpty()) {
      podsByNode.on(key.name()).forEach(pod -> queue.add(pod.key()));
      return new Result.Done();
    }
    Optional<Pod> pod = pods.get(key);
    Optional<Planned> plan = Optional.ofNullable(planned.get(key));
    if (plan.isPresent() && !pod.map(Pod::uid).equals(plan.map(Planned::uid))) {
      cancel(key, client);
      plan = Optional.empty();
    }
    // A terminating pod is evicted too: `DisruptionTarget` decides whether its Job counts it.
    if (pod.isEmpty()) {
      planned.remove(key);
      return new Result.Done();
    }
    Instant now = clock.instant();
    Optional<Instant> due = due(pod.get(), plan, now);
    if (due.isEmpty()) {
      cancel(key, client);
      return new Result.Done();
    }
    if (due.get().isAfter(now)) {
      planned.put(key, new Planned(pod.get().uid(), due.get()));
      return new Result.Again(Duration.between(now, due.get()));
    }
    EVICTION.evict(pod.get(), "Marking for deletion Pod " + key, client, now);
    planned.remove(key);
    return new Result.Done();
  }

  /// Returns when a pod must be deleted; empty if it may stay. If one taint replaces another, the
  /// time does not begin anew.
  private Optional<Instant> due(Pod pod, Optional<Planned> plan, Instant now) {
    if (nodes.get(Nodes.key(pod.spec().nodeName())).isEmpty()) {
      return plan.map(Planned::due);
    }
    return tolerated(taintsOf(pod), Toleration.of(pod.json()))
        .map(
            duration ->
                duration.isZero() ? now : plan.map(Planned::due).orElse(now.plus(duration)));
  }

  /// Returns how long all taints are tolerated; empty if for ever.
  static Optional<Duration> tolerated(List<Taint> taints, List<Toleration> tolerations) {
    Optional<List<Toleration>> used =
        Toleration.matching(Toleration.decidable(taints, tolerations), tolerations);
    if (used.isEmpty()) {
      return Optional.of(Duration.ZERO);
    }
    return used.get().stream()
        .flatMap(toleration -> toleration.duration().stream())
        .min(Duration::compareTo)
        .map(shortest -> shortest.isNegative() ? Duration.ZERO : shortest);
  }

  private void cancel(ObjectKey key, TypedClient client) {
    Planned plan = planned.remove(key);
    if (plan != null) {
      EVICTION.record(key, plan.uid(), "Cancelling deletion of Pod " + key, client);
    }
  }
}
