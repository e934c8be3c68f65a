package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Binds claims and volumes to each other. It reconciles claims, whose keys have a namespace, and
/// volumes, whose keys have none.
public final class VolumeBinder implements Controller {
  /// The key whose reconciliation queues all unbound claims, in case a trigger has missed one.
  private static final ObjectKey RETRY = new ObjectKey("", "");

  /// The period of kube-controller-manager.
  private static final Duration RETRY_AFTER_CHANGE = Duration.ofSeconds(15);

  /// While no storage object changes, a retry rarely has a different result.
  private static final Duration RETRY_WHEN_QUIET = Duration.ofMinutes(5);

  private final StorageObjects objects;
  private final PvcBinder binder;
  private final VolumeReclaimer reclaimer;
  private final WaitReports reports = new WaitReports();
  private Optional<ReconcileQueue> queue = Optional.empty();

  /// @param enableDynamicProvisioning whether to provision volumes for PVCs that have no matching
  ///   volume
  /// @param simulatedVolumes whether to create volumes without storage for PVCs whose StorageClass
  ///   has the provisioner `binnacle.io/simulated`; intended for Pods on hollow nodes
  public record Settings(
      @Default("true") boolean enableDynamicProvisioning,
      @Default("true") boolean simulatedVolumes) {}

  public VolumeBinder(Settings settings, PluginContext context) {
    objects = new StorageObjects(context);
    binder = new PvcBinder(objects, new VolumeProvisioner(settings, objects));
    reclaimer =
        new VolumeReclaimer(
            objects, new VolumeRecycler(objects, context.clock()), settings.simulatedVolumes());
  }

  @Override
  public void setQueue(ReconcileQueue reconcileQueue) {
    queue = Optional.of(reconcileQueue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(new Trigger(StorageFields.CLAIMS, this::claimAndVolumes)),
        new ChangeTrigger(StorageFields.VOLUMES, this::volumeAndClaims),
        ChangeTrigger.of(new Trigger(StorageFields.CLASSES, this::claimsOfClass)),
        new ChangeTrigger(Pods.RESOURCE, this::storageOfPod));
  }

  private void scheduleRetry() {
    queue.ifPresent(keys -> keys.addAfter(RETRY, RETRY_AFTER_CHANGE));
  }

  private List<ObjectKey> claimAndVolumes(ObjectValue claim) {
    scheduleRetry();
    ObjectKey key = ObjectMeta.key(claim);
    List<ObjectKey> keys = keysOf(objects.volumesOfClaim(key));
    keys.add(key);
    return keys;
  }

  /// Returns a volume and the claims that refer to it; while it is available, also the claims that
  /// it could be bound to.
  private Collection<ObjectKey> volumeAndClaims(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    scheduleRetry();
    ObjectValue volume = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = keysOf(objects.claimsOnVolume(ObjectMeta.name(volume)));
    keys.add(ObjectMeta.key(volume));
    StorageFields.claimOf(volume).ifPresent(keys::add);
    if (after.filter(VolumeBinder::isAvailable).isPresent()) {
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
    scheduleRetry();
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
    if (key.equals(RETRY)) {
      return retryUnboundClaims();
    }
    StorageWrites writes = new StorageWrites(client, reports);
    boolean isClaim = !key.namespace().isEmpty();
    Optional<ObjectValue> found = isClaim ? objects.claim(key) : objects.volume(key.name());
    if (found.isEmpty()) {
      reports.forget(key);
      return new Result.Done();
    }
    ObjectValue object = found.get();
    if (isClaim) {
      binder.reconcile(writes.saveClaim(object, CsiMigration.ofClaim(object)), writes);
      return new Result.Done();
    }
    return reclaimer.reconcile(writes.saveVolume(object, CsiMigration.ofVolume(object)), writes);
  }

  private Result retryUnboundClaims() {
    List<ObjectKey> unbound = keysOf(objects.unboundClaims());
    queue.ifPresent(keys -> unbound.forEach(keys::add));
    return unbound.isEmpty() ? new Result.Done() : new Result.Again(RETRY_WHEN_QUIET);
  }
}
