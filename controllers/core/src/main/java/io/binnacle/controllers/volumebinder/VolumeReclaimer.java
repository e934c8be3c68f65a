package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Updates the phases of volumes, and reclaims volumes whose claims are deleted.
final class VolumeReclaimer {
  private static final int NOT_FOUND = 404;

  private final StorageObjects objects;
  private final VolumeRecycler recycler;
  private final boolean deletesSimulatedVolumes;

  VolumeReclaimer(StorageObjects objects, VolumeRecycler recycler, boolean simulatedVolumes) {
    this.objects = objects;
    this.recycler = recycler;
    this.deletesSimulatedVolumes = simulatedVolumes;
  }

  Result reconcile(ObjectValue volume, StorageWrites writes) throws SpiException {
    if (StorageFields.claimUidOf(volume).isEmpty()) {
      var _ = writes.setPhase(volume, "Available", "");
      return new Result.Done();
    }
    Optional<ObjectValue> claim = claimOf(volume, writes);
    if (claim.isEmpty()) {
      return release(volume, writes);
    }
    String boundVolume = StorageFields.volumeNameOf(claim.get());
    if (boundVolume.isEmpty()) {
      reportIncompatibleMode(volume, claim.get(), writes);
    } else if (boundVolume.equals(ObjectMeta.name(volume))) {
      var _ = writes.setPhase(volume, "Bound", "");
    } else if (StorageFields.hasAnnotation(volume, SimulatedVolumes.PROVISIONED_BY)
        && StorageFields.reclaimPolicy(volume).equals("Delete")) {
      return release(volume, writes);
    } else {
      writes.unbind(volume);
    }
    return new Result.Done();
  }

  /// Returns the claim that a volume is bound to. A new claim may not have reached the informer
  /// yet, so the API is asked before a volume is released or deleted.
  private Optional<ObjectValue> claimOf(ObjectValue volume, StorageWrites writes)
      throws SpiException {
    ObjectKey key = StorageFields.claimOf(volume).orElseThrow();
    String uid = StorageFields.claimUidOf(volume);
    Optional<ObjectValue> cached =
        objects.claim(key).filter(claim -> ObjectMeta.uid(claim).equals(uid));
    return cached.isPresent()
        ? cached
        : writes
            .client()
            .fetch(StorageFields.CLAIMS, key, "")
            .filter(claim -> ObjectMeta.uid(claim).equals(uid));
  }

  private static boolean isReleased(ObjectValue volume) {
    String phase = StorageFields.phase(volume);
    return phase.equals("Released") || phase.equals("Failed");
  }

  private static void reportIncompatibleMode(
      ObjectValue volume, ObjectValue claim, StorageWrites writes) {
    if (VolumeMatch.hasSameMode(volume, claim)) {
      return;
    }
    writes.report(
        volume,
        EventType.WARNING,
        "VolumeMismatch",
        ("Cannot bind PersistentVolume to requested PersistentVolumeClaim \"%s\" due to"
                + " incompatible volumeMode.")
            .formatted(ObjectMeta.name(claim)));
    writes.report(
        claim,
        EventType.WARNING,
        "VolumeMismatch",
        ("Cannot bind PersistentVolume \"%s\" to requested PersistentVolumeClaim due to"
                + " incompatible volumeMode.")
            .formatted(ObjectMeta.name(volume)));
  }

  private Result release(ObjectValue volume, StorageWrites writes) throws SpiException {
    // A failed volume keeps its phase, so that users see that something went wrong.
    ObjectValue released = isReleased(volume) ? volume : writes.setPhase(volume, "Released", "");
    if (StorageFields.hasAnnotation(volume, StorageFields.MIGRATED_TO)) {
      return new Result.Done();
    }
    switch (StorageFields.reclaimPolicy(volume)) {
      case "Retain" -> {}
      case "Recycle" -> {
        return recycler.recycle(released, writes);
      }
      case "Delete" -> delete(released, writes);
      default ->
          writes.fail(
              released,
              "VolumeUnknownReclaimPolicy",
              "Volume has unrecognized PersistentVolumeReclaimPolicy");
    }
    return new Result.Done();
  }

  private void delete(ObjectValue volume, StorageWrites writes) throws SpiException {
    switch (VolumeDeletion.of(volume, deletesSimulatedVolumes)) {
      case VolumeDeletion.ByProvisioner _ -> {}
      case VolumeDeletion.Impossible(String reason) ->
          writes.fail(volume, "VolumeFailedDelete", reason);
      case VolumeDeletion.OfObject _ -> {
        ObjectValue unprotected =
            writes.saveVolume(volume, Finalizers.without(volume, CsiMigration.IN_TREE_FINALIZER));
        if (!ObjectMeta.isBeingDeleted(unprotected)) {
          deleteObject(unprotected, writes);
        }
      }
    }
  }

  /// Deletes a volume, unless it was changed in the meantime: its users may have decided to keep
  /// it.
  private static void deleteObject(ObjectValue volume, StorageWrites writes) throws SpiException {
    ObjectValue unchanged =
        ObjectValue.builder()
            .put("uid", ObjectMeta.uid(volume))
            .put("resourceVersion", volume.text("metadata", "resourceVersion").orElse(""))
            .build();
    try {
      writes
          .client()
          .delete(
              StorageFields.VOLUMES,
              ObjectMeta.key(volume),
              ObjectValue.of("preconditions", unchanged));
    } catch (ApiFailure e) {
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
  }
}
