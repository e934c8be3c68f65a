package io.binnacle.dashboard.objects;

import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps the summaries of object versions, so that a repeated scan parses only what has changed. A
/// summary goes with its version, and the garbage collector may drop all of them. Thread-safe.
public final class SummaryCache {
  private final ReentrantLock lock = new ReentrantLock();
  private SoftReference<Map<ObjectVersion, ObjectSummary>> summaries =
      new SoftReference<>(new WeakHashMap<>());

  ObjectSummary get(ResourceDefinition resource, ObjectVersion object) {
    lock.lock();
    try {
      Map<ObjectVersion, ObjectSummary> known = summaries.get();
      if (known == null) {
        known = new WeakHashMap<>();
        summaries = new SoftReference<>(known);
      }
      return known.computeIfAbsent(
          object, _ -> ObjectSummary.of(resource, object.key(), object.stored()));
    } finally {
      lock.unlock();
    }
  }
}
