package io.binnacle.audit;

import java.util.List;

/// Where audit events go: a file, a webhook, a plugin's sink, or a step on the way there.
/// Thread-safe.
interface AuditBackend extends AutoCloseable {

  /// Takes events. Counts and logs those that are lost.
  ///
  /// @return false when some were lost
  boolean write(List<EncodedEvent> events);

  /// Gives up what fails from now on, since the server stops.
  default void stopRetrying() {}

  /// Writes what is still waiting, and releases everything.
  @Override
  default void close() {}
}
