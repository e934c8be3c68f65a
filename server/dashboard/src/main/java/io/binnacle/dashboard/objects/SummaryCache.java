package io.binnacle.dashboard.objects;

import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;

/// Keeps the summaries of object versions, so that a repeated scan parses only what has changed. A
/// summary goes with its version, and the garbage collector may drop all of them. Thread-safe.
public final class SummaryCache {
  /// Not shared with lists, whose sort keys would evict the summaries.
  private final ObjectResultCache cache = new ObjectResultCache();

  /// The caller has authorized the read.
  public ObjectSummary get(ResourceDefinition resource, ObjectVersion object) {
    return cache.cached(ObjectSummary.class, version -> summarize(resource, version)).apply(object);
  }

  private static ObjectSummary summarize(ResourceDefinition resource, ObjectVersion object) {
    return ObjectSummary.of(resource, object.key(), object.stored()).sharing(object.labels());
  }
}
