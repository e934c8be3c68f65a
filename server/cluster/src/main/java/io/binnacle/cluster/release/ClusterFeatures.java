package io.binnacle.cluster.release;

import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.List;

/// Reads the records of the features that a store uses, which keep out the releases that do not
/// know them. A record is never removed, except for the mark of a [VersionRecord]. Thread-safe.
public final class ClusterFeatures {
  private static final String PREFIX = "/binnacle/features/";
  private static final int MAX_FEATURES = 1000;

  private final StorageBackend storage;

  public ClusterFeatures(StorageBackend storage) {
    this.storage = storage;
  }

  /// Returns the ids of the features in use, sorted, as far as this member knows. Needs no quorum.
  public List<String> inUse() throws StorageException {
    ListOptions options = new ListOptions(ReadOptions.local(), MAX_FEATURES, /* keysOnly= */ true);
    return storage.store().list(KeyRange.prefix(Bytes.utf8(PREFIX)), options).entries().stream()
        .map(entry -> entry.key().utf8().substring(PREFIX.length()))
        .toList();
  }

  static Bytes key(String featureId) {
    return Bytes.utf8(PREFIX + featureId);
  }
}
