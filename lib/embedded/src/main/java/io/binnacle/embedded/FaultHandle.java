package io.binnacle.embedded;

/// A [Fault] that was injected. Closing it removes the fault; closing it again does nothing.
public interface FaultHandle extends AutoCloseable {
  /// How many requests the fault has applied to; can be read after it was removed. Reading it keeps
  /// the fault out of [EmbeddedControlPlane#unmatchedFaults].
  int matched();

  @Override
  void close();
}
