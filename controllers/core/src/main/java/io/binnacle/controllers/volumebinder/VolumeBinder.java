package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.StorageClass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Binds claims and volumes to each other. It reconciles claims, whose keys have a namespace, and
/// volumes, whose keys have none.
public final class VolumeBinder extends QueueingController {
  /// The key whose reconciliation queues all unbound claims, in case a trigger has missed one.
  private static final ObjectKey RETRY = new ObjectKey("", "");

  /// The period of kube-controller-manager.
  private static final Duration RETRY_PERIOD = Duration.ofSeconds(15);

  private final StorageObjects objects;
  private final PvcBinder binder;
  private final VolumeReclaimer reclaimer;
  private final RecyclerEvents recyclerEvents;
  private final WaitReports reports = new WaitReports();

  /// @param enableDynamicProvisioning whether to provision volumes for PVCs that have no matching
  ///   volume
  /// @param simulatedVolumes whether to create volumes without storage for PVCs whose StorageClass
  ///   has the provisioner `binnacle.io/simulated`; true on a server with hollow nodes
  /// @param simulateAllProvisioners whether to create such volumes in place of any external
  ///   provisioner; true in a cluster dump
  public record Settings(
      @Default("true") boolean enableDynamicProvisioning,
      @Default("false") boolean simulatedVolumes,
      @Default("false") boolean simulateAllProvisioners) {}

  public VolumeBinder(Settings settings, PluginContext context) {
    objects = new StorageObjects(context);
    binder = new PvcBinder(objects, new VolumeProvisioner(settings, objects));
    recyclerEvents = new RecyclerEvents(context.objects());
    reclaimer =
        new VolumeReclaimer(objects, new VolumeRecycler(objects, recyclerEvents, context.clock()));
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(PersistentVolumeClaim.TYPE, this::claimAndVolumes),
        Triggers.onChange(PersistentVolume.TYPE, this::volumeAndClaims),
        Triggers.of(StorageClass.TYPE, this::claimsOfClass),
        Triggers.onChange(Pod.TYPE, this::storageOfPod));
  }

  private void scheduleRetry() {
    queue.addAfter(RETRY, RETRY_PERIOD);
  }

  private List<ObjectKey> claimAndVolumes(PersistentVolumeClaim claim) {
    scheduleRetry();
    ObjectKey key = claim.key();
    List<ObjectKey> keys = keysOf(objects.volumesOfClaim(key));
    keys.add(key);
    return keys;
  }

  /// Returns a volume and the claims that refer to it; while it is available, also the claims that
  /// it could be bound to.
  private Collection<ObjectKey> volumeAndClaims(
      Optional<PersistentVolume> before, Optional<PersistentVolume> after) {
    scheduleRetry();
    PersistentVolume volume = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = keysOf(objects.claimsOnVolume(volume.name()));
    keys.add(volume.key());
    VolumeBindings.claimOf(volume).ifPresent(keys::add);
    if (after.filter(VolumeBinder::isAvailable).isPresent()) {
      objects.unboundClaims(VolumeFields.className(volume)).stream()
          .filter(claim -> VolumeMatch.isAvailableTo(volume, claim))
          .map(PersistentVolumeClaim::key)
          .forEach(keys::add);
    }
    return keys;
  }

  private static boolean isAvailable(PersistentVolume volume) {
    return volume.status().phase().equals("Available");
  }

  private static List<ObjectKey> keysOf(List<? extends ApiObject<?>> found) {
    return found.stream().map(ApiObject::key).collect(Collectors.toCollection(ArrayList::new));
  }

  private List<ObjectKey> claimsOfClass(StorageClass storageClass) {
    scheduleRetry();
    List<ObjectKey> keys = keysOf(objects.unboundClaims(storageClass.name()));
    if (StorageClasses.isDefault(storageClass)) {
      keys.addAll(keysOf(objects.unboundClaims("")));
    }
    return keys;
  }

  /// Returns the claims of a pod and their volumes when the pod is new or no longer needs them, and
  /// the volume that it has recycled.
  private Collection<ObjectKey> storageOfPod(Optional<Pod> before, Optional<Pod> after) {
    if (before.isPresent()
        && after.filter(pod -> !PodClaims.isFinishedWithVolumes(pod)).isPresent()) {
      return List.of();
    }
    Pod pod = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = new ArrayList<>(PodClaims.of(pod));
    PodClaims.of(pod).forEach(claim -> keys.addAll(keysOf(objects.volumesOfClaim(claim))));
    RecyclerPod.volumeOf(pod).ifPresent(keys::add);
    return keys;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (key.equals(RETRY)) {
      return retryUnboundClaims();
    }
    StorageWrites writes = new StorageWrites(client, reports);
    if (key.namespace().isEmpty()) {
      Optional<PersistentVolume> volume = objects.volume(key.name());
      if (volume.isPresent()) {
        return reclaimer.reconcile(
            writes.save(volume.get(), CsiMigration.ofVolume(volume.get())), writes);
      }
    } else {
      Optional<PersistentVolumeClaim> claim = objects.claim(key);
      if (claim.isPresent()) {
        binder.reconcile(writes.save(claim.get(), CsiMigration.ofClaim(claim.get())), writes);
        return new Result.Done();
      }
    }
    reports.forget(key);
    recyclerEvents.forget(key);
    return new Result.Done();
  }

  private Result retryUnboundClaims() {
    List<ObjectKey> unbound = keysOf(objects.unboundClaims());
    // Each retry repeats the Event, which would otherwise expire while the claim still waits.
    unbound.forEach(reports::forget);
    unbound.forEach(queue::add);
    return unbound.isEmpty() ? new Result.Done() : new Result.Again(RETRY_PERIOD);
  }
}
