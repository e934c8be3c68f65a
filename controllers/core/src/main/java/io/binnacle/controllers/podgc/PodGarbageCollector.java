package io.binnacle.controllers.podgc;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Disruption;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.PodsByNode;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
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
public final class PodGarbageCollector implements Controller {
  /// The key under which the ended pods are counted. No node can have this name.
  private static final ObjectKey ENDED_PODS = new ObjectKey("", "(ended pods)");

  /// How long after the end of a pod they are counted, so that many of them are counted together.
  private static final Duration SOON = Duration.ofSeconds(1);

  private static final int MAX_CALLS = 500;
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  private static final Disruption ORPHANED =
      new Disruption("DeletionByPodGC", "PodGC: node no longer exists");

  private final PodGarbageCollectorSettings settings;
  private final Informer pods;
  private final Informer nodes;
  private final PodsByNode podsByNode;
  private final EndedPods endedPods;
  private final Clock clock;

  /// The pods whose nodes are missing, and since when.
  private final Map<ObjectKey, Instant> orphans = new ConcurrentHashMap<>();

  private Optional<ReconcileQueue> queue = Optional.empty();

  public PodGarbageCollector(PodGarbageCollectorSettings settings, PluginContext context) {
    this.settings = settings;
    this.pods = context.informer(Pods.RESOURCE);
    this.nodes = context.informer(Nodes.RESOURCE);
    this.podsByNode = new PodsByNode(pods);
    this.endedPods = new EndedPods(pods);
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    this.queue = Optional.of(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(Nodes.RESOURCE, PodGarbageCollector::nodeChanged),
        new ChangeTrigger(Pods.RESOURCE, this::podChanged));
  }

  /// Selects nodes that are gone or out of service.
  private static Collection<ObjectKey> nodeChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    boolean matters =
        after.isEmpty()
            || (isOutOfService(after.get())
                && before.filter(PodGarbageCollector::isOutOfService).isEmpty());
    return matters ? after.or(() -> before).map(ObjectMeta::key).stream().toList() : List.of();
  }

  /// Whether an administrator has tainted the node as out of service, and it is not ready.
  private static boolean isOutOfService(ObjectValue node) {
    return Taint.of(node).stream().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE))
        && !Nodes.isReady(node);
  }

  private Collection<ObjectKey> podChanged(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (after.isEmpty()) {
      before.map(ObjectMeta::key).ifPresent(orphans::remove);
      return List.of();
    }
    ObjectValue pod = after.get();
    if (Pods.hasEnded(pod)
        && before.filter(Pods::hasEnded).isEmpty()
        && settings.terminatedPodGcThreshold() > 0) {
      queue.ifPresent(keys -> keys.addAfter(ENDED_PODS, SOON));
    }
    boolean isNewOnNode = !before.map(Pods::node).equals(Optional.of(Pods.node(pod)));
    return ObjectMeta.isBeingDeleted(pod) || (isNewOnNode && isOrphan(pod))
        ? List.of(ObjectMeta.key(pod))
        : List.of();
  }

  private boolean isOrphan(ObjectValue pod) {
    return !Pods.node(pod).isEmpty() && nodeOf(pod).isEmpty();
  }

  private Optional<ObjectValue> nodeOf(ObjectValue pod) {
    return nodes.get(Nodes.key(Pods.node(pod)));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    if (key.equals(ENDED_PODS)) {
      deleteSurplus(client);
    } else if (key.namespace().isEmpty()) {
      podsByNode
          .on(key.name())
          .forEach(pod -> queue.ifPresent(keys -> keys.add(ObjectMeta.key(pod))));
    } else {
      Optional<ObjectValue> pod = pods.get(key);
      if (pod.isPresent()) {
        return collect(pod.get(), client);
      }
    }
    return new Result.Done();
  }

  private void deleteSurplus(ControllerClient client) throws SpiException, InterruptedException {
    List<ObjectValue> surplus = endedPods.surplus(settings.terminatedPodGcThreshold());
    ForcedDeletion deletion = new ForcedDeletion(client, clock);
    for (int i = 0; i < surplus.size(); i += MAX_CALLS) {
      ConcurrentCalls.forEach(
              surplus.subList(i, Math.min(i + MAX_CALLS, surplus.size())),
              pod -> deletion.delete(pod, Optional.empty()))
          .check();
    }
  }

  private Result collect(ObjectValue pod, ControllerClient client) throws SpiException {
    ObjectKey key = ObjectMeta.key(pod);
    if (!isOrphan(pod)) {
      orphans.remove(key);
      if (ObjectMeta.isBeingDeleted(pod)
          && (Pods.node(pod).isEmpty()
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
    if (client.fetch(Nodes.RESOURCE, Nodes.key(Pods.node(pod)), "").isEmpty()) {
      new ForcedDeletion(client, clock).delete(pod, Optional.of(ORPHANED));
    }
    return new Result.Done();
  }
}
