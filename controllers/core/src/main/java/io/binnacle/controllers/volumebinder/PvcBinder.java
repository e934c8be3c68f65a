package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Binds claims to volumes, or requests new volumes for them.
final class PvcBinder {
  private final StorageObjects objects;
  private final VolumeProvisioner provisioner;

  /// The names of the volumes that other workers are binding at the moment.
  private final Set<String> takenVolumes = ConcurrentHashMap.newKeySet();

  PvcBinder(StorageObjects objects, VolumeProvisioner provisioner) {
    this.objects = objects;
    this.provisioner = provisioner;
  }

  void reconcile(PersistentVolumeClaim claim, StorageWrites writes) throws SpiException {
    if (StorageFields.hasAnnotation(claim, StorageFields.BIND_COMPLETED)) {
      keepBound(claim, writes);
    } else if (claim.spec().volumeName().isEmpty()) {
      findVolume(claim, writes);
    } else {
      bindToRequestedVolume(claim, writes);
    }
  }

  private void keepBound(PersistentVolumeClaim claim, StorageWrites writes) throws SpiException {
    String name = claim.spec().volumeName();
    if (name.isEmpty()) {
      lose(
          claim,
          "ClaimLost",
          "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!",
          writes);
      return;
    }
    Optional<PersistentVolume> volume = boundVolume(name, claim, writes);
    if (volume.isEmpty()) {
      lose(
          claim,
          "ClaimLost",
          "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
          writes);
    } else if (VolumeBindings.claimOf(volume.get()).isPresent()
        && !StorageFields.claimUidOf(volume.get()).equals(claim.uid())) {
      lose(
          claim,
          "ClaimMisbound",
          "Two claims are bound to the same volume, this one is bound incorrectly",
          writes);
    } else if (!isAboutToDisappear(volume.get())) {
      writes.bind(volume.get(), claim);
    }
  }

  /// Whether a deleted volume has lost the `claimRef` that protected it. Kubernetes completes the
  /// deletion before its periodic pass could bind the volume again.
  private static boolean isAboutToDisappear(PersistentVolume volume) {
    return volume.isBeingDeleted()
        && VolumeBindings.claimOf(volume).isEmpty()
        && volume.hasFinalizer("kubernetes.io/pv-protection");
  }

  /// Returns the volume of a bound claim. A new volume may not have reached the informer yet, so
  /// the API is asked before a claim is marked as lost.
  private Optional<PersistentVolume> boundVolume(
      String name, PersistentVolumeClaim claim, StorageWrites writes) throws SpiException {
    Optional<PersistentVolume> cached = objects.volume(name);
    return cached.isPresent() || claim.status().phase().equals("Lost")
        ? cached
        : writes.client().fetch(PersistentVolume.TYPE, new ObjectKey("", name));
  }

  private static void lose(
      PersistentVolumeClaim claim, String reason, String message, StorageWrites writes)
      throws SpiException {
    if (!claim.status().phase().equals("Lost")) {
      PersistentVolumeClaim lost = writes.saveStatus(claim, Binding.withoutVolume(claim, "Lost"));
      writes.event(lost, EventType.WARNING, reason, message);
    }
  }

  private void bindToRequestedVolume(PersistentVolumeClaim claim, StorageWrites writes)
      throws SpiException {
    Optional<PersistentVolume> found = objects.volume(claim.spec().volumeName());
    if (found.isEmpty()) {
      keepPending(claim, writes);
      return;
    }
    PersistentVolume volume = found.get();
    String name = volume.name();
    if (VolumeBindings.claimOf(volume).isEmpty()) {
      Optional<String> mismatch = VolumeMatch.mismatch(volume, claim);
      if (mismatch.isEmpty()) {
        writes.bind(volume, claim);
        return;
      }
      writes.report(
          claim,
          EventType.WARNING,
          "VolumeMismatch",
          "Cannot bind to requested volume \"%s\": %s".formatted(name, mismatch.get()));
    } else if (StorageFields.refersTo(volume, claim)) {
      writes.bind(volume, claim);
      return;
    } else {
      writes.report(
          claim,
          EventType.WARNING,
          "FailedBinding",
          "volume \"%s\" already bound to a different claim.".formatted(name));
    }
    keepPending(claim, writes);
  }

  private static void keepPending(PersistentVolumeClaim claim, StorageWrites writes)
      throws SpiException {
    writes.saveStatus(claim, Binding.withoutVolume(claim, "Pending"));
  }

  private void findVolume(PersistentVolumeClaim claim, StorageWrites writes) throws SpiException {
    Optional<PersistentVolume> reserved =
        VolumeMatch.reserved(claim, objects.volumesOfClaim(claim.key()));
    if (reserved.isPresent()) {
      writes.bind(reserved.get(), claim);
      return;
    }
    String className = VolumeFields.className(claim);
    boolean waitsForFirstConsumer =
        objects
            .storageClass(className)
            .flatMap(StorageClass::volumeBindingMode)
            .filter("WaitForFirstConsumer"::equals)
            .isPresent();
    if ((!waitsForFirstConsumer && bindToAvailableVolume(claim, writes))
        || assignDefaultClass(claim, writes)) {
      return;
    }
    if (waitsForFirstConsumer && !StorageFields.hasAnnotation(claim, StorageFields.SELECTED_NODE)) {
      reportMissingConsumer(claim, writes);
    } else if (className.isEmpty()) {
      writes.report(
          claim,
          EventType.NORMAL,
          "FailedBinding",
          "no persistent volumes available for this claim and no storage class is set");
    } else {
      provisioner.provision(claim, className, writes);
      return;
    }
    keepPending(claim, writes);
  }

  /// Binds the best volume that is available and that no other worker is binding.
  ///
  /// @return whether there was one
  private boolean bindToAvailableVolume(PersistentVolumeClaim claim, StorageWrites writes)
      throws SpiException {
    List<PersistentVolume> available = objects.availableVolumes(VolumeFields.className(claim));
    while (true) {
      Optional<PersistentVolume> best =
          VolumeMatch.best(
              claim,
              available.stream().filter(volume -> !takenVolumes.contains(volume.name())).toList());
      if (best.isEmpty()) {
        return false;
      }
      String name = best.get().name();
      if (takenVolumes.add(name)) {
        try {
          writes.bind(best.get(), claim);
          return true;
        } finally {
          takenVolumes.remove(name);
        }
      }
    }
  }

  /// Sets the default class of a claim that names none. The class may have been created after the
  /// claim.
  ///
  /// @return whether there is one
  private boolean assignDefaultClass(PersistentVolumeClaim claim, StorageWrites writes)
      throws SpiException {
    if (VolumeFields.specifiesClass(claim)) {
      return false;
    }
    Optional<String> name = objects.defaultClass().map(StorageClass::name);
    if (name.isPresent()) {
      writes.save(claim, claim.withSpec(spec -> spec.withStorageClassName(name)));
    }
    return name.isPresent();
  }

  private void reportMissingConsumer(PersistentVolumeClaim claim, StorageWrites writes) {
    List<String> pods =
        objects.podsOnClaim(claim.key()).stream()
            .filter(pod -> pod.spec().nodeName().isEmpty())
            .map(Pod::name)
            .toList();
    if (pods.isEmpty()) {
      writes.report(
          claim,
          EventType.NORMAL,
          "WaitForFirstConsumer",
          "waiting for first consumer to be created before binding");
    } else {
      writes.report(
          claim,
          EventType.NORMAL,
          "WaitForPodScheduled",
          "waiting for %s %s to be scheduled"
              .formatted(pods.size() == 1 ? "pod" : "pods", String.join(",", pods)));
    }
  }
}
