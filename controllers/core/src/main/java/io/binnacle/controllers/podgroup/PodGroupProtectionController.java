package io.binnacle.controllers.podgroup;

import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/// Delays the deletion of PodGroups until all their pods have ended.
public final class PodGroupProtectionController implements TypedController {
  private static final Indexer<Pod> GROUP_IN_USE =
      new Indexer<>(Pod.TYPE, pod -> groupInUse(pod).stream().map(ObjectKey::toString).toList());

  private final TypedInformer<PodGroup> groups;
  private final TypedInformer.Index<Pod> activePodsByGroup;

  public PodGroupProtectionController(PluginContext context) {
    groups = TypedInformer.of(context, PodGroup.TYPE);
    activePodsByGroup = TypedInformer.of(context, Pod.TYPE).index(GROUP_IN_USE);
  }

  private static List<ObjectKey> groupInUse(Pod pod) {
    return PodGroup.keyOf(pod).filter(_ -> !Pods.hasEnded(pod)).stream().toList();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(PodGroup.TYPE),
        Triggers.of(Pod.TYPE, PodGroupProtectionController::groupInUse));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<PodGroup> group =
        groups
            .get(key)
            .filter(PodGroup::isBeingDeleted)
            .filter(found -> found.hasFinalizer(PodGroup.PROTECTION_FINALIZER));
    if (group.isPresent() && activePodsByGroup.get(key.toString()).isEmpty()) {
      client.update(group.get().withoutFinalizer(PodGroup.PROTECTION_FINALIZER));
    }
    return new Result.Done();
  }
}
