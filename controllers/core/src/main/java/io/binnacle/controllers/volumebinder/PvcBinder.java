package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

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

  void reconcile(ObjectValue claim, StorageWrites writes) throws SpiException {
    if (StorageFields.hasAnnotation(claim, StorageFields.BIND_COMPLETED)) {
      keepBound(claim, writes);
    } else if (StorageFields.volumeNameOf(claim).isEmpty()) {
      findVolume(claim, writes);
    } else {
      bindToRequestedVolume(claim, writes);
    }
  }

  private void keepBound(ObjectValue claim, StorageWrites writes) throws SpiException {
    String name = StorageFields.volumeNameOf(claim);
    if (name.isEmpty()) {
      lose(
          claim,
          "ClaimLost",
          "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!",
          writes);
      return;
    }
    Optional<ObjectValue> volume = boundVolume(name, claim, writes);
    if (volume.isEmpty()) {
      lose(
          claim,
          "ClaimLost",
          "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
          writes);
    } else if (StorageFields.claimOf(volume.get()).isPresent()
        && !StorageFields.claimUidOf(volume.get()).equals(ObjectMeta.uid(claim))) {
      lose(
          claim,
          "ClaimMisbound",
          "Two claims are bound to the same volume, this one is bound incorrectly",
          writes);
    } else {
      writes.bind(volume.get(), claim);
    }
  }

  /// Returns the volume of a bound claim. A new volume may not have reached the informer yet, so
  /// the API is asked before a claim is marked as lost.
  private Optional<ObjectValue> boundVolume(String name, ObjectValue claim, StorageWrites writes)
      throws SpiException {
    Optional<ObjectValue> cached = objects.volume(name);
    return cached.isPresent() || StorageFields.phase(claim).equals("Lost")
        ? cached
        : writes.client().fetch(StorageFields.VOLUMES, new ObjectKey("", name), "");
  }

  private static void lose(ObjectValue claim, String reason, String message, StorageWrites writes)
      throws SpiException {
    if (!StorageFields.phase(claim).equals("Lost")) {
      ObjectValue lost = writes.saveClaimStatus(claim, Binding.withoutVolume(claim, "Lost"));
      writes.event(lost, EventType.WARNING, reason, message);
    }
  }

  private void bindToRequestedVolume(ObjectValue claim, StorageWrites writes) throws SpiException {
    Optional<ObjectValue> found = objects.volume(StorageFields.volumeNameOf(claim));
    if (found.isEmpty()) {
      keepPending(claim, writes);
      return;
    }
    ObjectValue volume = found.get();
    String name = ObjectMeta.name(volume);
    if (StorageFields.claimOf(volume).isEmpty()) {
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

  private static void keepPending(ObjectValue claim, StorageWrites writes) throws SpiException {
    var _ = writes.saveClaimStatus(claim, Binding.withoutVolume(claim, "Pending"));
  }

  private void findVolume(ObjectValue claim, StorageWrites writes) throws SpiException {
    Optional<ObjectValue> reserved =
        VolumeMatch.reserved(claim, objects.volumesOfClaim(ObjectMeta.key(claim)));
    if (reserved.isPresent()) {
      writes.bind(reserved.get(), claim);
      return;
    }
    String className = StorageFields.classOfClaim(claim);
    boolean waitsForFirstConsumer =
        objects
            .storageClass(className)
            .filter(
                storageClass -> storageClass.hasTextAt("WaitForFirstConsumer", "volumeBindingMode"))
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
  private boolean bindToAvailableVolume(ObjectValue claim, StorageWrites writes)
      throws SpiException {
    List<ObjectValue> available = objects.availableVolumes(StorageFields.classOfClaim(claim));
    while (true) {
      Optional<ObjectValue> best =
          VolumeMatch.best(
              claim,
              available.stream()
                  .filter(volume -> !takenVolumes.contains(ObjectMeta.name(volume)))
                  .toList());
      if (best.isEmpty()) {
        return false;
      }
      String name = ObjectMeta.name(best.get());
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
  private boolean assignDefaultClass(ObjectValue claim, StorageWrites writes) throws SpiException {
    if (StorageFields.namesClass(claim)) {
      return false;
    }
    Optional<String> name = objects.defaultClass().map(ObjectMeta::name);
    if (name.isPresent()) {
      var _ =
          writes.saveClaim(claim, claim.withAt(Value.of(name.get()), "spec", "storageClassName"));
    }
    return name.isPresent();
  }

  private void reportMissingConsumer(ObjectValue claim, StorageWrites writes) {
    List<String> pods =
        objects.podsOnClaim(ObjectMeta.key(claim)).stream()
            .filter(pod -> Pods.node(pod).isEmpty())
            .map(ObjectMeta::name)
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
              .formatted(
                  pods.size() == 1 ? "pod" : "pods",
                  pods.stream().collect(Collectors.joining(","))));
    }
  }
}
