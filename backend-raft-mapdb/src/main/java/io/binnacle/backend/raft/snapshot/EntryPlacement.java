package io.binnacle.backend.raft.snapshot;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LargeValues;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.Optional;

/// Decides in which form the entries of a snapshot are kept in memory while it is loaded.
public interface EntryPlacement {
  /// Keeps everything in the heap.
  EntryPlacement IN_HEAP = value -> value;

  /// Drops the values, for a verification that only reads the snapshot.
  EntryPlacement NO_VALUES = value -> Bytes.empty();

  /// Returns the form in which a value is kept.
  Bytes keep(Bytes value);

  /// Returns an equal entry to keep in place of this one.
  default Entry keep(Entry entry) {
    return entry;
  }

  /// Reuses equal entries of an older state, so that both states together need little more memory
  /// than one.
  static EntryPlacement sharing(EntryTree older, LargeValues largeValues) {
    return new EntryPlacement() {
      @Override
      public Bytes keep(Bytes value) {
        return largeValues.offload(value);
      }

      @Override
      public Entry keep(Entry entry) {
        if (entry.value().lengthInMemory() < entry.value().length()) {
          return entry; // A comparison would read the value from the disk.
        }
        Optional<Entry> existing = older.get(entry.key());
        return existing.isPresent() && existing.get().equals(entry) ? existing.get() : entry;
      }
    };
  }
}
