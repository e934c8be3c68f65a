package io.binnacle.controllers.volumebinder;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;

/// Writes changes of claims and volumes, and records Events about them.
final class StorageWrites {
  private final TypedClient client;
  private final WaitReports reports;

  StorageWrites(TypedClient client, WaitReports reports) {
    this.client = client;
    this.reports = reports;
  }

  TypedClient client() {
    return client;
  }

  /// Saves an object unless nothing has changed.
  ///
  /// @return the object as it is saved
  <T extends ResourceObject<T>> T save(T before, T after) throws SpiException {
    return after.equals(before) ? before : client.update(after);
  }

  <T extends ResourceObject<T>> T saveStatus(T before, T after) throws SpiException {
    return after.equals(before) ? before : client.updateStatus(after);
  }

  /// Sets the phase of a volume.
  ///
  /// @param message why it is in that phase; may be empty
  PersistentVolume setPhase(PersistentVolume volume, String phase, String message)
      throws SpiException {
    return volume.status().phase().equals(phase)
        ? volume
        : client.updateStatus(
            volume.withStatus(status -> status.withPhase(phase).withMessage(message)));
  }

  /// Marks a volume as failed, and says why.
  void fail(PersistentVolume volume, String reason, String message) throws SpiException {
    if (!volume.status().phase().equals("Failed")) {
      PersistentVolume failed = setPhase(volume, "Failed", message);
      event(failed, EventType.WARNING, reason, message);
    }
  }

  /// Binds a volume and a claim to each other: the volume first, so that no other claim gets it.
  void bind(PersistentVolume volume, PersistentVolumeClaim claim) throws SpiException {
    PersistentVolume bound =
        setPhase(save(volume, Binding.volumeBoundTo(volume, claim)), "Bound", "");
    PersistentVolumeClaim bindingClaim = save(claim, Binding.claimBoundTo(claim, bound));
    saveStatus(bindingClaim, Binding.withVolume(bindingClaim, bound));
    reports.forget(claim.key());
  }

  /// Unbinds a volume from its claim, so that it is available again.
  void unbind(PersistentVolume volume) throws SpiException {
    setPhase(save(volume, Binding.unbound(volume)), "Available", "");
  }

  /// Records an Event about a claim or a volume, unless it is the same as the last one.
  void report(ResourceObject<?> object, EventType type, String reason, String message) {
    reports.report(client, object, type, reason, message);
  }

  /// Records an Event about something that has happened to a claim or a volume.
  void event(ResourceObject<?> object, EventType type, String reason, String message) {
    client.recordEvent(object, type, reason, message);
  }
}
