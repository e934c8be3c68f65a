package io.binnacle.embedded;

/// A [Fault] that was injected. Closing it removes the fault; closing it again does nothing.
public interface FaultHandle extends AutoCloseable {
  /// How many requests the fault has applied to; can be read after it was removed. Reading it keeps
  /// the fault out of [EmbeddedControlPlane#unmatchedFaults].
  int matched();

  /// Describes the rule and the users whose requests it has applied to; empty if there were none.
  default String summary() {
    return "";
  }

  /// Returns a warning if the rule names no user and has applied only to controllers within the
  /// server, so not to the code under test; otherwise an empty string.
  default String warning() {
    return "";
  }

  @Override
  void close();
}
