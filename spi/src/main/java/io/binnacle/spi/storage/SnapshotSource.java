package io.binnacle.spi.storage;

import java.util.Optional;

/// Supplies the state of a store, one entry at a time. The server implements it. The state may come
/// from any kind of store, and may be larger than the heap. Confined to one thread.
///
/// ```java
/// for (var entry = source.next(); entry.isPresent(); entry = source.next()) {
///   insert(entry.get());
/// }
/// finish(source.header()); // Only now is the snapshot known to be intact.
/// ```
public interface SnapshotSource {
  SnapshotHeader header();

  /// Returns the next entry in ascending order of keys. Any number of entries may have the same mod
  /// revision.
  ///
  /// @return empty after the last entry, once the whole snapshot is verified. Until then, neither
  ///   the header nor an entry may take effect
  /// @throws StorageException `CORRUPT` if the snapshot is damaged or incomplete
  Optional<Entry> next() throws StorageException;
}
