package io.binnacle.controllers.volumebinder;

import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.views.core.v1.PersistentVolume;
import java.util.Optional;
import java.util.regex.Pattern;

/// How a released volume with the reclaim policy `Delete` is deleted.
sealed interface VolumeDeletion {
  /// The provisioner of the volume deletes the storage and the object.
  record ByProvisioner() implements VolumeDeletion {}

  /// There is no storage to delete, only the object.
  record OfObject() implements VolumeDeletion {}

  /// There is no provisioner or plugin that can delete the volume.
  record Impossible(String reason) implements VolumeDeletion {}

  /// The only `hostPath` directories that upstream deletes.
  Pattern DELETABLE_DIRECTORY = Pattern.compile("/tmp/.+");

  static VolumeDeletion of(PersistentVolume volume) {
    Optional<String> provisioner =
        volume.annotation(SimulatedVolumes.PROVISIONED_BY).filter(name -> !name.isEmpty());
    if (provisioner.isPresent()) {
      return ofProvisioned(volume, provisioner.get());
    }
    if (volume.spec().csi().isPresent()) {
      return new ByProvisioner();
    }
    if (volume.spec().hostPath().isPresent()) {
      return ofDirectory(volume);
    }
    return new Impossible(
        "error getting deleter volume plugin for volume \"%s\": no %svolume plugin matched"
            .formatted(volume.name(), volume.spec().nfs().isPresent() ? "deletable " : ""));
  }

  private static VolumeDeletion ofProvisioned(PersistentVolume volume, String provisioner) {
    if (SimulatedVolumes.isSimulated(volume)) {
      return new OfObject();
    }
    if (provisioner.equals("kubernetes.io/host-path")) {
      return ofDirectory(volume);
    }
    return provisioner.startsWith("kubernetes.io/")
        ? new Impossible("no volume plugin matched name: " + provisioner)
        : new ByProvisioner();
  }

  /// The directory itself is on a node, which the server cannot reach.
  private static VolumeDeletion ofDirectory(PersistentVolume volume) {
    String path = volume.spec().hostPath().path();
    return DELETABLE_DIRECTORY.matcher(path).find()
        ? new OfObject()
        : new Impossible("host_path deleter only supports /tmp/.+ but received provided " + path);
  }
}
