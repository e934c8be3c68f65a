package io.binnacle.tck.storage;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// All versions of all keys of the reference store. It favors obvious code over speed, and works
/// differently from the stores that it checks, which keep one tree for each revision.
///
/// Not thread-safe.
final class ReferenceVersions {
  /// For each key, its entry by the revision that wrote it; empty for a deletion.
  private final NavigableMap<Bytes, NavigableMap<Long, Optional<Entry>>> keys = new TreeMap<>();

  Optional<Entry> get(Bytes key, long revision) {
    return Optional.ofNullable(keys.get(key)).flatMap(versions -> at(versions, revision));
  }

  /// Returns the entries of a range at a revision, in the order of their keys.
  List<Entry> list(KeyRange range, long revision) {
    return keys.tailMap(range.start(), true).entrySet().stream()
        .takeWhile(key -> range.contains(key.getKey()))
        .flatMap(key -> at(key.getValue(), revision).stream())
        .toList();
  }

  /// Records a version of a key.
  ///
  /// @param entry empty for a deletion
  void put(Bytes key, long revision, Optional<Entry> entry) {
    keys.computeIfAbsent(key, _ -> new TreeMap<>()).put(revision, entry);
  }

  /// Returns an independent copy with the versions that can be read at the revisions from `first`
  /// to `last`.
  ReferenceVersions between(long first, long last) {
    ReferenceVersions copy = new ReferenceVersions();
    keys.forEach(
        (key, versions) -> {
          at(versions, first).ifPresent(entry -> copy.put(key, first, Optional.of(entry)));
          versions
              .subMap(first, false, last, true)
              .forEach((revision, entry) -> copy.put(key, revision, entry));
        });
    return copy;
  }

  private static Optional<Entry> at(NavigableMap<Long, Optional<Entry>> versions, long revision) {
    return Optional.ofNullable(versions.floorEntry(revision)).flatMap(Map.Entry::getValue);
  }
}
