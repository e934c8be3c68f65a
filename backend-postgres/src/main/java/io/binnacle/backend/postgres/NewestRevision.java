package io.binnacle.backend.postgres;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// The newest revision that this server has heard of. Thread-safe.
final class NewestRevision {
  private final AtomicLong revision = new AtomicLong();
  private final Set<Runnable> observers = ConcurrentHashMap.newKeySet();

  long get() {
    return revision.get();
  }

  void advanceTo(long seen) {
    if (revision.getAndAccumulate(seen, Math::max) < seen) {
      observers.forEach(Runnable::run);
    }
  }

  /// Calls `observer`, which must not block, after each advance.
  ///
  /// @return an action that ends the calls
  Runnable observe(Runnable observer) {
    observers.add(observer);
    return () -> observers.remove(observer);
  }
}
