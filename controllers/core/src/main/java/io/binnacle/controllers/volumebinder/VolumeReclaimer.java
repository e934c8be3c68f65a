package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.meta.v1.Preconditions;
import java.util.Optional;

/// Updates the phases of volumes, and reclaims volumes whose claims are deleted.
final class VolumeReclaimer {
  private final StorageObjects objects;
  private final VolumeRecycler recycler;

  VolumeReclaimer(StorageObjects objects, VolumeRecycler recycler) {
    this.objects = objects;
    this.recycler = recycler;
  }

  Result reconcile(PersistentVolume volume, StorageWrites writes) throws SpiException {
    if (StorageFields.claimUidOf(volume).isEmpty()) {
      writes.setPhase(volume, "Available", "");
      return new Result.Done();
    }
    Optional<PersistentVolumeClaim> claim = claimOf(volume, writes);
    if (claim.isEmpty()) {
      return release(volume, writes);
    }
    String boundVolume = claim.get().spec().volumeName();
    if (boundVolume.isEmpty()) {
      reportIncompatibleMode(volume, claim.get(), writes);
    } else if (boundVolume.equals(volume.name())) {
      writes.setPhase(volume, "Bound", "");
    } else if (StorageFields.hasAnnotation(volume, SimulatedVolumes.PROVISIONED_BY)
        && volume.spec().persistentVolumeReclaimPolicy().equals("Delete")) {
      return release(volume, writes);
    } else {
      writes.unbind(volume);
    }
    return new Result.Done();
  }

  /// Returns the claim that a volume is bound to. A new claim may not have reached the informer
  /// yet, so the API is asked before a volume is released or deleted.
  private Optional<PersistentVolumeClaim> claimOf(PersistentVolume volume, StorageWrites writes)
      throws SpiException {
    ObjectKey key = VolumeBindings.claimOf(volume).orElseThrow();
    String uid = StorageFields.claimUidOf(volume);
    Optional<PersistentVolumeClaim> cached =
        objects.claim(key).filter(claim -> claim.uid().equals(uid));
    return cached.isPresent()
        ? cached
        : writes
            .client()
            .fetch(PersistentVolumeClaim.TYPE, key)
            .filter(claim -> claim.uid().equals(uid));
  }

  private static boolean isReleased(PersistentVolume volume) {
    String phase = volume.status().phase();
    return phase.equals("Released") || phase.equals("Failed");
  }

  private static void reportIncompatibleMode(
      PersistentVolume volume, PersistentVolumeClaim claim, StorageWrites writes) {
    if (VolumeMatch.hasSameMode(volume, claim)) {
      return;
    }
    writes.report(
        volume,
        EventType.WARNING,
        "VolumeMismatch",
        ("Cannot bind PersistentVolume to requested PersistentVolumeClaim \"%s\" due to"
                + " incompatible volumeMode.")
            .formatted(claim.name()));
    writes.report(
        claim,
        EventType.WARNING,
        "VolumeMismatch",
        ("Cannot bind PersistentVolume \"%s\" to requested PersistentVolumeClaim due to"
                + " incompatible volumeMode.")
            .formatted(volume.name()));
  }

  private Result release(PersistentVolume volume, StorageWrites writes) throws SpiException {
    // A failed volume keeps its phase, so that users see that something went wrong.
    PersistentVolume released =
        isReleased(volume) ? volume : writes.setPhase(volume, "Released", "");
    if (StorageFields.hasAnnotation(volume, StorageFields.MIGRATED_TO)) {
      return new Result.Done();
    }
    switch (volume.spec().persistentVolumeReclaimPolicy()) {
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

  private void delete(PersistentVolume volume, StorageWrites writes) throws SpiException {
    switch (VolumeDeletion.of(volume)) {
      case VolumeDeletion.ByProvisioner _ -> {}
      case VolumeDeletion.Impossible(String reason) ->
          writes.fail(volume, "VolumeFailedDelete", reason);
      case VolumeDeletion.OfObject _ -> {
        // The finalizer goes last, since a volume that is not being deleted would get it again.
        if (volume.isBeingDeleted()) {
          writes.save(volume, volume.withoutFinalizer(CsiMigration.IN_TREE_FINALIZER));
        } else {
          deleteObject(volume, writes);
        }
      }
    }
  }

  /// Deletes a volume, unless it was changed in the meantime: its users may have decided to keep
  /// it.
  private static void deleteObject(PersistentVolume volume, StorageWrites writes)
      throws SpiException {
    Preconditions unchanged =
        new Preconditions().withResourceVersion(volume.metadata().resourceVersion());
    writes.client().delete(volume, new DeleteOptions().withPreconditions(unchanged));
  }
}
