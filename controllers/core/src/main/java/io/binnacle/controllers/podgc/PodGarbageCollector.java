package io.binnacle.controllers.podgc;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.controllers.common.pod.Disruption;
import io.binnacle.controllers.common.pod.PodsByNode;
import io.binnacle.kinds.pod.Pods;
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

/// Deletes pods that no kubelet will ever delete: those of nodes that no longer exist or are out of
/// service, those that were deleted before they had a node, and the oldest ended pods when there
/// are too many.
public final class PodGarbageCollector extends QueueingController {
  /// The key under which the ended pods are counted. No node can have this name.
  private static final ObjectKey ENDED_PODS = new ObjectKey("", "(ended pods)");

  /// How long after the end of a pod they are counted, so that many of them are counted together.
  private static final Duration SOON = Duration.ofSeconds(1);

  private static final int MAX_CALLS = 500;
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  private static final Disruption ORPHANED =
      new Disruption("DeletionByPodGC", "PodGC: node no longer exists");

  private final PodGarbageCollectorSettings settings;
  private final TypedInformer<Pod> pods;
  private final TypedInformer<Node> nodes;
  private final PodsByNode podsByNode;
  private final EndedPods endedPods;
  private final Clock clock;

  /// The pods whose nodes are missing, and since when.
  private final Map<ObjectKey, Instant> orphans = new ConcurrentHashMap<>();

  public PodGarbageCollector(PodGarbageCollectorSettings settings, PluginContext context) {
    this.settings = settings;
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.podsByNode = new PodsByNode(pods);
    this.endedPods = new EndedPods(pods);
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Node.TYPE, PodGarbageCollector::nodeChanged),
        Triggers.onChange(Pod.TYPE, this::podChanged));
  }

  /// Selects nodes that are gone or out of service.
  private static Collection<ObjectKey> nodeChanged(Optional<Node> before, Optional<Node> after) {
    boolean matters =
        after.isEmpty()
            || (isOutOfService(after.get())
                && before.filter(PodGarbageCollector::isOutOfService).isEmpty());
    return matters ? after.or(() -> before).map(Node::key).stream().toList() : List.of();
  }

  /// Whether an administrator has tainted the node as out of service, and it is not ready.
  private static boolean isOutOfService(Node node) {
    return node.spec().taints().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE))
        && !Nodes.isReady(node);
  }

  private Collection<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    if (after.isEmpty()) {
      before.map(Pod::key).ifPresent(orphans::remove);
      return List.of();
    }
    Pod pod = after.get();
    if (Pods.hasEnded(pod)
        && before.filter(Pods::hasEnded).isEmpty()
        && settings.terminatedPodGcThreshold() > 0) {
      queue.addAfter(ENDED_PODS, SOON);
    }
    boolean isNewOnNode =
        !before.map(it -> it.spec().nodeName()).equals(Optional.of(pod.spec().nodeName()));
    return pod.isBeingDeleted() || (isNewOnNode && isOrphan(pod)) ? List.of(pod.key()) : List.of();
  }

  private boolean isOrphan(Pod pod) {
    return !pod.spec().nodeName().isEmpty() && nodeOf(pod).isEmpty();
  }

  private Optional<Node> nodeOf(Pod pod) {
    return nodes.get(Nodes.key(pod.spec().nodeName()));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    if (key.equals(ENDED_PODS)) {
      deleteSurplus(client);
    } else if (key.namespace().isEmpty()) {
      podsByNode.on(key.name()).forEach(pod -> queue.add(pod.key()));
    } else {
      Optional<Pod> pod = pods.get(key);
      if (pod.isPresent()) {
        return collect(pod.get(), client);
      }
    }
    return new Result.Done();
  }

  private void deleteSurplus(TypedClient client) throws SpiException, InterruptedException {
    List<Pod> surplus = endedPods.surplus(settings.terminatedPodGcThreshold());
    ForcedDeletion deletion = new ForcedDeletion(client, clock);
    for (int i = 0; i < surplus.size(); i += MAX_CALLS) {
      ConcurrentCalls.forEach(
              surplus.subList(i, Math.min(i + MAX_CALLS, surplus.size())),
              pod -> deletion.delete(pod, Optional.empty()))
          .check();
    }
  }

  private Result collect(Pod pod, TypedClient client) throws SpiException {
    ObjectKey key = pod.key();
    if (!isOrphan(pod)) {
      orphans.remove(key);
      if (pod.isBeingDeleted()
          && (pod.spec().nodeName().isEmpty()
              || nodeOf(pod).filter(PodGarbageCollector::isOutOfService).isPresent())) {
        new ForcedDeletion(client, clock).delete(pod, Optional.empty());
      }
      return new Result.Done();
    }
    Instant now = clock.instant();
    Instant end = orphans.computeIfAbsent(key, _ -> now).plus(settings.orphanQuarantine());
    if (end.isAfter(now)) {
      return new Result.Again(Duration.between(now, end));
    }
    // The informer may have missed a node that was just created again.
    if (client.fetch(Node.TYPE, Nodes.key(pod.spec().nodeName())).isEmpty()) {
      new ForcedDeletion(client, clock).delete(pod, Optional.of(ORPHANED));
    }
    return new Result.Done();
  }
}
