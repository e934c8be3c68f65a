package io.binnacle.server.doctor;

import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds the objects of a resource that meet a condition. The checks run every few seconds, so each
/// search parses only the objects that have changed since the last one. Thread-safe.
final class MatchingObjects {
  private final Supplier<Iterable<ObjectVersion>> objects;
  private final Predicate<ObjectValue> condition;

  private Set<ObjectKey> matches = Set.of();
  private long searchedRevision;

  /// @param objects returns a snapshot of all objects
  MatchingObjects(Supplier<Iterable<ObjectVersion>> objects, Predicate<ObjectValue> condition) {
    this.objects = objects;
    this.condition = condition;
  }

  synchronized List<ObjectKey> find() {
    Set<ObjectKey> found = new LinkedHashSet<>();
    long newest = searchedRevision;
    for (ObjectVersion object : objects.get()) {
      newest = Math.max(newest, object.revision());
      if (object.revision() > searchedRevision
          ? condition.test(object.value())
          : matches.contains(object.key())) {
        found.add(object.key());
      }
    }
    matches = found;
    searchedRevision = newest;
    return List.copyOf(found);
  }
}
