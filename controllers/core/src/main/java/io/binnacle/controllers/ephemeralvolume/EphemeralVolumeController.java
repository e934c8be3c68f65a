package io.binnacle.controllers.ephemeralvolume;

import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeClaimTemplate;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the PersistentVolumeClaims of pods' ephemeral volumes. The garbage collector deletes
/// them with their pods.
public final class EphemeralVolumeController implements TypedController {

  private final TypedInformer<Pod> pods;
  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer.Index<Pod> podsByClaim;

  public EphemeralVolumeController(PluginContext context) {
    pods = TypedInformer.of(context, Pod.TYPE);
    claims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
    podsByClaim = PodClaims.index(pods);
  }

  /// The volumes of a pod never change: only new pods matter, and claims that are deleted or get
  /// another owner.
  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(
            Pod.TYPE,
            (before, after) ->
                before.map(Pod::uid).equals(after.map(Pod::uid))
                    ? List.of()
                    : keysOf(after.stream())),
        Triggers.onChange(PersistentVolumeClaim.TYPE, this::podsOfClaim));
  }

  private Collection<ObjectKey> podsOfClaim(
      Optional<PersistentVolumeClaim> before, Optional<PersistentVolumeClaim> after) {
    return before.isPresent() == after.isPresent()
            && before
                .flatMap(PersistentVolumeClaim::controllerRef)
                .equals(after.flatMap(PersistentVolumeClaim::controllerRef))
        ? List.of()
        : keysOf(
            before.stream().flatMap(claim -> podsByClaim.get(claim.key().toString()).stream()));
  }

  private static List<ObjectKey> keysOf(Stream<Pod> pods) {
    return pods.filter(pod -> !ephemeralVolumes(pod).isEmpty()).map(Pod::key).toList();
  }

  private static List<Volume> ephemeralVolumes(Pod pod) {
    return pod.spec().volumes().filter(volume -> volume.ephemeral().isPresent());
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Pod> pod = pods.get(key).filter(found -> !found.isBeingDeleted());
    if (pod.isEmpty()) {
      return new Result.Done();
    }
    for (Volume volume : ephemeralVolumes(pod.get())) {
      Optional<String> conflict = createClaim(pod.get(), volume, client);
      if (conflict.isPresent()) {
        return new Result.GiveUp(conflict.get());
      }
    }
    return new Result.Done();
  }

  /// Creates the claim of a volume unless it exists.
  ///
  /// @return why the claim cannot be created, if another claim with its name must be deleted first
  private Optional<String> createClaim(Pod pod, Volume volume, TypedClient client)
      throws SpiException {
    ObjectKey key = new ObjectKey(pod.namespace(), PodClaims.ephemeralClaimName(pod, volume));
    Optional<PersistentVolumeClaim> existing = claims.get(key);
    if (existing.isEmpty()) {
      try {
        client.create(key.namespace(), claimOf(pod, volume));
      } catch (SpiException e) {
        report(pod, volume, "create PVC %s: %s".formatted(key.name(), e.getMessage()), client);
        throw e;
      }
      return Optional.empty();
    }
    if (existing.get().isControlledBy(pod)) {
      return Optional.empty();
    }
    String conflict =
        "PVC %s was not created for pod %s (pod is not owner)".formatted(key, pod.key());
    report(pod, volume, conflict, client);
    return Optional.of(conflict);
  }

  private static void report(Pod pod, Volume volume, String message, TypedClient client) {
    client.recordEvent(
        pod,
        EventType.WARNING,
        "FailedBinding",
        "ephemeral volume %s: %s".formatted(volume.name(), message));
  }

  /// Returns the claim of an ephemeral volume.
  public static PersistentVolumeClaim claimOf(Pod pod, Volume volume) {
    PersistentVolumeClaimTemplate template = volume.ephemeral().volumeClaimTemplate();
    return new PersistentVolumeClaim()
        .withMetadata(
            new ObjectMeta()
                .withName(PodClaims.ephemeralClaimName(pod, volume))
                .withLabels(template.metadata().labels())
                .withAnnotations(template.metadata().annotations())
                .withOwnerReferences(List.of(pod.asControllerRef())))
        .withSpec(template.spec());
  }
}
