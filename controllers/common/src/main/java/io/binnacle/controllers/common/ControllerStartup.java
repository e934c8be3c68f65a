package io.binnacle.controllers.common;

import io.binnacle.spi.controller.Trigger;
import java.util.List;

/// The time before a controller's first reconciliation, in which every existing object counts as a
/// change. All keys that were queued are still waiting, so a trigger does not have to search for
/// keys that another trigger has found more cheaply. Thread-safe.
public final class ControllerStartup {
  private volatile boolean isOver;

  /// Must be called at the beginning of each reconciliation, before it reads an informer.
  public void end() {
    if (!isOver) {
      isOver = true;
    }
  }

  public boolean isOver() {
    return isOver;
  }

  /// Returns a trigger that ignores the changes before the first reconciliation.
  ///
  /// @param trigger has no side effects, and returns only keys that another trigger returns for the
  ///   existing objects
  public Trigger skip(Trigger trigger) {
    return new Trigger(
        trigger.resource(),
        (before, after) -> isOver ? trigger.keys().of(before, after) : List.of());
  }
}
