package io.binnacle.cluster.release;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tells whether all members know a [Feature], and records in the store that it is in use.
/// Thread-safe.
///
/// With the record, nobody is asked again: a server can start while another one is down. It also
/// keeps out releases that do not know the feature. It is never removed, except for the mark of a
/// [VersionRecord].
public final class ClusterFeatures {
  private static final String PREFIX = "/binnacle/features/";
  private static final int MAX_FEATURES = 1000;

  private final StorageBackend storage;

  public ClusterFeatures(StorageBackend storage) {
    this.storage = storage;
  }

  /// The members that stand in the way of a feature, or may.
  ///
  /// @param older those whose release does not know it, each as `NAME (VERSION)`
  /// @param silent the names of those that did not answer
  public record Obstacles(Feature feature, List<String> older, List<String> silent) {
    /// Returns why the feature cannot be used, and what to do; empty if no member is older.
    public Optional<String> refusal() {
      return older.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "the feature "
                  + feature.id()
                  + " cannot be used until all members support it; upgrade "
                  + String.join(", ", older)
                  + " first");
    }
  }

  /// Returns the ids of the features in use, sorted, as far as this member knows. Needs no quorum.
  public List<String> inUse() throws StorageException {
    ListOptions options = new ListOptions(ReadOptions.local(), MAX_FEATURES, /* keysOnly= */ true);
    return storage.store().list(KeyRange.prefix(Bytes.utf8(PREFIX)), options).entries().stream()
        .map(entry -> entry.key().utf8().substring(PREFIX.length()))
        .toList();
  }

  public boolean isInUse(Feature feature) throws StorageException {
    return inUse().contains(feature.id());
  }

  /// Asks all members for their releases. A store that cannot tell them has no obstacles.
  public Obstacles obstacles(Feature feature) {
    Map<String, Optional<Release>> releases =
        new TreeMap<>(storage.membership().map(Membership::releases).orElse(Map.of()));
    List<String> older = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    releases.forEach(
        (member, release) -> {
          if (release.isEmpty()) {
            silent.add(member);
          } else if (!release.get().features().contains(feature.id())) {
            older.add(member + " (" + release.get().version() + ")");
          }
        });
    return new Obstacles(feature, older, silent);
  }

  /// Records that a feature is in use. The value tells which version began to use it.
  public void recordUse(Feature feature) throws StorageException {
    var _ = InternalKeys.put(storage.store(), key(feature.id()), Bytes.utf8(ThisRelease.version()));
  }

  static Bytes key(String featureId) {
    return Bytes.utf8(PREFIX + featureId);
  }
}
