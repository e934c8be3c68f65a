package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Writes changes of claims and volumes, and records Events about them.
record StorageWrites(ControllerClient client, WaitReports reports) {

  /// Saves an object unless nothing has changed.
  ///
  /// @param subresource `status`, or empty for everything else
  /// @return the object as it is saved
  private ObjectValue save(
      GroupVersionResource resource, String subresource, ObjectValue before, ObjectValue after)
      throws SpiException {
    return after.equals(before) ? before : client.update(resource, subresource, after);
  }

  ObjectValue saveClaim(ObjectValue before, ObjectValue after) throws SpiException {
    return save(StorageFields.CLAIMS, "", before, after);
  }

  ObjectValue saveClaimStatus(ObjectValue before, ObjectValue after) throws SpiException {
    return save(StorageFields.CLAIMS, "status", before, after);
  }

  ObjectValue saveVolume(ObjectValue before, ObjectValue after) throws SpiException {
    return save(StorageFields.VOLUMES, "", before, after);
  }

  /// Sets the phase of a volume.
  ///
  /// @param message why it is in that phase; may be empty
  ObjectValue setPhase(ObjectValue volume, String phase, String message) throws SpiException {
    if (StorageFields.phase(volume).equals(phase)) {
      return volume;
    }
    ObjectValue changed = volume.withAt(Value.of(phase), "status", "phase");
    return save(
        StorageFields.VOLUMES,
        "status",
        volume,
        message.isEmpty()
            ? changed.withoutAt("status", "message")
            : changed.withAt(Value.of(message), "status", "message"));
  }

  /// Marks a volume as failed, and says why.
  void fail(ObjectValue volume, String reason, String message) throws SpiException {
    if (!StorageFields.phase(volume).equals("Failed")) {
      ObjectValue failed = setPhase(volume, "Failed", message);
      event(failed, EventType.WARNING, reason, message);
    }
  }

  /// Binds a volume and a claim to each other: the volume first, so that no other claim gets it.
  void bind(ObjectValue volume, ObjectValue claim) throws SpiException {
    ObjectValue bound =
        setPhase(saveVolume(volume, Binding.volumeBoundTo(volume, claim)), "Bound", "");
    ObjectValue bindingClaim = saveClaim(claim, Binding.claimBoundTo(claim, bound));
    var _ = saveClaimStatus(bindingClaim, Binding.withVolume(bindingClaim, bound));
    reports.forget(ObjectMeta.key(claim));
  }

  /// Unbinds a volume from its claim, so that it is available again.
  void unbind(ObjectValue volume) throws SpiException {
    var _ = setPhase(saveVolume(volume, Binding.unbound(volume)), "Available", "");
  }

  /// Records an Event about a claim or a volume, unless it is the same as the last one.
  void report(ObjectValue object, EventType type, String reason, String message) {
    reports.report(client, object, type, reason, message);
  }

  /// Records an Event about something that has happened to a claim or a volume.
  void event(ObjectValue object, EventType type, String reason, String message) {
    client.recordEvent(WaitReports.withKind(object), type, reason, message);
  }
}
