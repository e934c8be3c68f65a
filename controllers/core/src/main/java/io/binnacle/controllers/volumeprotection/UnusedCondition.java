package io.binnacle.controllers.volumeprotection;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Maintains the condition `Unused` of PersistentVolumeClaims, whose `lastTransitionTime` tells
/// since when no pod has needed a claim. Thread-safe.
final class UnusedCondition {

  private static final String TYPE = "Unused";
  private static final Condition UNUSED =
      Conditions.of(TYPE, true, "NoPodsUsingPVC", "No pods are currently referencing this PVC");
  private static final Condition USED =
      Conditions.of(TYPE, false, "PodUsingPVC", "A pod is currently referencing this PVC");

  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer.Index<Pod> podsByClaim;
  private final boolean onlyOfBoundClaims;
  private final Clock clock;

  UnusedCondition(PluginContext context) {
    claims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
    podsByClaim = PodClaims.index(TypedInformer.of(context, Pod.TYPE));
    onlyOfBoundClaims = VersionChange.ONLY_BOUND_PVCS_UNUSED.isIn(context.kubernetesFeatures());
    clock = context.clock();
  }

  /// Returns the triggers, whose keys are those of claims.
  List<Trigger> triggers() {
    return List.of(
        Triggers.self(PersistentVolumeClaim.TYPE),
        Triggers.onChange(Pod.TYPE, UnusedCondition::claimsWithOtherUsers));
  }

  private static Collection<ObjectKey> claimsWithOtherUsers(
      Optional<Pod> before, Optional<Pod> after) {
    return liveUid(before).equals(liveUid(after))
        ? List.of()
        : Stream.concat(before.stream(), after.stream())
            .flatMap(pod -> PodClaims.of(pod).stream())
            .toList();
  }

  private static Optional<String> liveUid(Optional<Pod> pod) {
    return pod.filter(found -> !PodClaims.isFinishedWithVolumes(found)).map(Pod::uid);
  }

  void update(ObjectKey key, TypedClient client) throws SpiException {
    Optional<PersistentVolumeClaim> found =
        claims
            .get(key)
            .filter(claim -> !claim.isBeingDeleted())
            .filter(claim -> !onlyOfBoundClaims || claim.status().phase().equals("Bound"));
    if (found.isEmpty()) {
      return;
    }
    PersistentVolumeClaim claim = found.get();
    Condition wanted =
        podsByClaim.get(key.toString()).stream().anyMatch(pod -> needs(pod, claim)) ? USED : UNUSED;
    if (!Conditions.find(claim, TYPE).map(Condition::status).equals(Optional.of(wanted.status()))) {
      client.updateStatus(Conditions.with(claim, wanted, clock.instant()));
    }
  }

  /// Whether a pod of the index uses a claim, or will when it has a node.
  private static boolean needs(Pod pod, PersistentVolumeClaim claim) {
    return !PodClaims.isFinishedWithVolumes(pod)
        && (claim.isControlledBy(pod) || PodClaims.namesClaim(pod, claim.name()));
  }
}
