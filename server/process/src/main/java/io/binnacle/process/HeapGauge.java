package io.binnacle.process;

/// Compares the size of the live objects in the heap with a limit. Thread-safe.
public interface HeapGauge {
  /// Whether live objects and garbage take at least this many bytes. Runs no collection.
  boolean mayBeAtLeast(long bytes);

  /// Whether live objects take at least this many bytes, by a recent measurement.
  boolean isAtLeast(long bytes);

  /// As [#isAtLeast], but true only by a new measurement, for which it may have to wait.
  boolean isAtLeastNow(long bytes) throws InterruptedException;

  /// Reports that up to this many bytes were taken or freed.
  void noteChange(long bytes);
}
