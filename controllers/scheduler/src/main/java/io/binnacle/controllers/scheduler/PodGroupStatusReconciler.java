package io.binnacle.controllers.scheduler;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Marks a PodGroup as scheduled when `minCount` of its pods are bound. This follows the stored
/// pods instead of the scheduler's decisions, so that it also happens after a failed write or a
/// restart. Thread-safe.
final class PodGroupStatusReconciler {
  /// Tells the keys of groups from those of pods, whose names have no slash.
  private static final String PREFIX = "podgroups/";

  private static final Indexer<Pod> GROUP_OF_BOUND =
      new Indexer<>(Pod.TYPE, pod -> groupOfBound(pod).map(ObjectKey::toString).stream().toList());

  private final TypedInformer<PodGroup> groups;
  private final TypedInformer.Index<Pod> boundPods;
  private final Set<String> schedulerNames;
  private final PodGroupStatusWriter statuses;

  PodGroupStatusReconciler(
      PluginContext context, Set<String> schedulerNames, PodGroupStatusWriter statuses) {
    this.groups = TypedInformer.of(context, PodGroup.TYPE);
    this.boundPods = TypedInformer.of(context, Pod.TYPE).index(GROUP_OF_BOUND);
    this.schedulerNames = HashTables.setOf(schedulerNames);
    this.statuses = statuses;
  }

  private static Optional<ObjectKey> groupOfBound(Pod pod) {
    return PodGroup.keyOf(pod).filter(_ -> !pod.spec().nodeName().isEmpty());
  }

  List<Trigger> triggers() {
    return List.of(
        Triggers.of(PodGroup.TYPE, group -> List.of(queueKey(group.key()))),
        Triggers.of(
            Pod.TYPE,
            pod -> groupOfBound(pod).map(PodGroupStatusReconciler::queueKey).stream().toList()));
  }

  private static ObjectKey queueKey(ObjectKey group) {
    return new ObjectKey(group.namespace(), PREFIX + group.name());
  }

  /// Does nothing for keys that are not from [#triggers].
  void reconcile(ObjectKey key, TypedClient client) throws ApiFailure {
    if (!key.name().startsWith(PREFIX)) {
      return;
    }
    Optional<PodGroup> group =
        groups
            .get(key.namespace(), key.name().substring(PREFIX.length()))
            .filter(found -> !PodGroupStatusWriter.isScheduled(found) && hasEnoughBound(found));
    if (group.isPresent()) {
      statuses.markScheduled(group.get(), client);
    }
  }

  private boolean hasEnoughBound(PodGroup group) {
    List<Pod> bound = boundPods.get(group.key().toString());
    return bound.size() >= group.minCount()
        && schedulerNames.contains(bound.getFirst().spec().schedulerName());
  }
}
