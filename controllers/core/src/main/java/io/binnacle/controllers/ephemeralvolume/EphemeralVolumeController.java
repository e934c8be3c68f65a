package io.binnacle.controllers.ephemeralvolume;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the PersistentVolumeClaims of pods' ephemeral volumes. The garbage collector deletes
/// them with their pods.
public final class EphemeralVolumeController implements Controller {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");

  private final Informer pods;
  private final Informer claims;
  private final Informer.Index podsByClaim;

  public EphemeralVolumeController(PluginContext context) {
    pods = context.informer(Pods.RESOURCE);
    claims = context.informer(CLAIMS);
    podsByClaim = PodClaims.index(pods);
  }

  /// The volumes of a pod never change: only new pods matter, and claims that are deleted or get
  /// another owner.
  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(
            Pods.RESOURCE,
            (before, after) ->
                before.map(ObjectMeta::uid).equals(after.map(ObjectMeta::uid))
                    ? List.of()
                    : keysOf(after.stream())),
        new ChangeTrigger(CLAIMS, this::podsOfClaim));
  }

  private Collection<ObjectKey> podsOfClaim(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.isPresent() == after.isPresent()
            && before
                .flatMap(OwnerReference::controllerOf)
                .equals(after.flatMap(OwnerReference::controllerOf))
        ? List.of()
        : keysOf(
            before.stream()
                .flatMap(claim -> podsByClaim.get(ObjectMeta.key(claim).toString()).stream()));
  }

  private static List<ObjectKey> keysOf(Stream<ObjectValue> pods) {
    return pods.filter(pod -> !ephemeralVolumes(pod).isEmpty()).map(ObjectMeta::key).toList();
  }

  private static List<ObjectValue> ephemeralVolumes(ObjectValue pod) {
    return pod.objects("spec", "volumes").stream()
        .filter(volume -> volume.has("ephemeral"))
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> pod = pods.get(key).filter(found -> !ObjectMeta.isBeingDeleted(found));
    if (pod.isEmpty()) {
      return new Result.Done();
    }
    for (ObjectValue volume : ephemeralVolumes(pod.get())) {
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
  private Optional<String> createClaim(ObjectValue pod, ObjectValue volume, ControllerClient client)
      throws SpiException {
    ObjectKey key =
        new ObjectKey(ObjectMeta.namespace(pod), PodClaims.ephemeralClaimName(pod, volume));
    Optional<ObjectValue> existing = claims.get(key);
    if (existing.isEmpty()) {
      try {
        var _ = client.create(CLAIMS, key.namespace(), claimOf(pod, volume, key.name()));
      } catch (SpiException e) {
        report(pod, volume, "create PVC %s: %s".formatted(key.name(), e.getMessage()), client);
        throw e;
      }
      return Optional.empty();
    }
    if (PodClaims.wasCreatedFor(pod, existing.get())) {
      return Optional.empty();
    }
    String conflict =
        "PVC %s was not created for pod %s (pod is not owner)".formatted(key, ObjectMeta.key(pod));
    report(pod, volume, conflict, client);
    return Optional.of(conflict);
  }

  private static void report(
      ObjectValue pod, ObjectValue volume, String message, ControllerClient client) {
    client.recordEvent(
        ObjectMeta.withType(pod, Pods.KIND),
        EventType.WARNING,
        "FailedBinding",
        "ephemeral volume %s: %s".formatted(volume.text("name").orElse(""), message));
  }

  private static ObjectValue claimOf(ObjectValue pod, ObjectValue volume, String name) {
    ObjectValue template =
        volume.object("ephemeral", "volumeClaimTemplate").orElse(ObjectValue.empty());
    ObjectValue.Builder metadata = ObjectValue.builder().put("name", name);
    for (String field : List.of("labels", "annotations")) {
      template.at("metadata", field).ifPresent(value -> metadata.put(field, value));
    }
    ObjectValue owner = OwnerReference.controller(Pods.KIND, pod).toValue();
    metadata.put("ownerReferences", ListValue.of(owner));
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolumeClaim")
        .put("metadata", metadata.build())
        .put("spec", template.object("spec").orElse(ObjectValue.empty()))
        .build();
  }
}
