package io.binnacle.spi.controller;

import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;

/// The queue of the keys that a controller reconciles. A key that is added several times is in the
/// queue only once. Thread-safe; no method blocks.
public interface ReconcileQueue {

  /// Adds a key, which is reconciled as soon as a worker is free.
  void add(ObjectKey key);

  /// Adds a key after a delay, unless it is added earlier for another reason.
  void addAfter(ObjectKey key, Duration delay);
}
