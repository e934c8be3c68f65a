package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Binds claims and volumes to each other. It reconciles claims, whose keys have a namespace, and
/// volumes, whose keys have none.
final class VolumeBinder implements Controller {
  private final StorageObjects objects;
  private final ClaimBinder binder;
  private final VolumeReclaimer reclaimer;
  private final WaitReports reports = new WaitReports();

  VolumeBinder(VolumeBinderPlugin.Settings settings, PluginContext context) {
    objects = new StorageObjects(context);
    binder = new ClaimBinder(objects, new VolumeProvisioner(settings, objects));
    reclaimer =
        new VolumeReclaimer(
            objects, new VolumeRecycler(objects, context.clock()), settings.simulatedVolumes());
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(new Trigger(StorageFields.CLAIMS, this::claimAndVolumes)),
        new ChangeTrigger(StorageFields.VOLUMES, this::volumeAndClaims),
        ChangeTrigger.of(new Trigger(StorageFields.CLASSES, this::claimsOfClass)),
        new ChangeTrigger(Pods.RESOURCE, this::storageOfPod));
  }

  private List<ObjectKey> claimAndVolumes(ObjectValue claim) {
    ObjectKey key = ObjectMeta.key(claim);
    List<ObjectKey> keys = keysOf(objects.volumesOfClaim(key));
    keys.add(key);
    return keys;
  }

  /// Returns a volume and the claims that refer to it; when it becomes available, also the claims
  /// that it could be bound to.
  private Collection<ObjectKey> volumeAndClaims(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    ObjectValue volume = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = keysOf(objects.claimsOnVolume(ObjectMeta.name(volume)));
    keys.add(ObjectMeta.key(volume));
    StorageFields.claimOf(volume).ifPresent(keys::add);
    if (after.filter(VolumeBinder::isAvailable).isPresent()
        && before.filter(VolumeBinder::isAvailable).isEmpty()) {
      objects.unboundClaims(StorageFields.classOfVolume(volume)).stream()
          .filter(claim -> VolumeMatch.isAvailableTo(volume, claim))
          .map(ObjectMeta::key)
          .forEach(keys::add);
    }
    return keys;
  }

  private static boolean isAvailable(ObjectValue volume) {
    return StorageFields.phase(volume).equals("Available");
  }

  private static List<ObjectKey> keysOf(List<ObjectValue> found) {
    return new ArrayList<>(found.stream().map(ObjectMeta::key).toList());
  }

  private List<ObjectKey> claimsOfClass(ObjectValue storageClass) {
    List<ObjectKey> keys = keysOf(objects.unboundClaims(ObjectMeta.name(storageClass)));
    if (StorageObjects.isDefault(storageClass)) {
      keys.addAll(keysOf(objects.unboundClaims("")));
    }
    return keys;
  }

  /// Returns the claims of a pod and their volumes when the pod is new or has ended, and the volume
  /// that it has recycled.
  private Collection<ObjectKey> storageOfPod(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.isPresent() && after.filter(pod -> !Pods.hasEnded(pod)).isPresent()) {
      return List.of();
    }
    ObjectValue pod = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = new ArrayList<>(PodClaims.of(pod));
    PodClaims.of(pod).forEach(claim -> keys.addAll(keysOf(objects.volumesOfClaim(claim))));
    RecyclerPod.volumeOf(pod).ifPresent(keys::add);
    return keys;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    StorageWrites writes = new StorageWrites(client, reports);
    boolean isClaim = !key.namespace().isEmpty();
    Optional<ObjectValue> found = isClaim ? objects.claim(key) : objects.volume(key.name());
    if (found.isEmpty()) {
      reports.forget(key);
      return new Result.Done();
    }
    if (isClaim) {
      binder.reconcile(found.get(), writes);
      return new Result.Done();
    }
    return reclaimer.reconcile(found.get(), writes);
  }
}
