package io.binnacle.mvcc;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/// A whole snapshot in memory: the live entries of a store and its leases at one revision.
///
/// @param leases the TTL of each lease in milliseconds, by lease id
public record Backup(long revision, SortedMap<Long, Long> leases, List<Entry> entries) {
  /// Reads a whole snapshot into the heap.
  public static Backup read(SnapshotSource source) throws StorageException {
    return read(source, UnaryOperator.identity());
  }

  /// As [#read(SnapshotSource)], but only the keys must fit into the heap.
  ///
  /// @param offload moves a value out of the heap
  public static Backup read(SnapshotSource source, UnaryOperator<Bytes> offload)
      throws StorageException {
    List<Entry> entries = new ArrayList<>();
    for (Optional<Entry> next = source.next(); next.isPresent(); next = source.next()) {
      entries.add(next.get().withValue(offload.apply(next.get().value())));
    }
    return new Backup(source.header().revision(), source.header().leaseMillis(), entries);
  }

  /// Passes this snapshot to a sink, and returns its revision.
  public long writeTo(SnapshotSink sink) throws StorageException {
    sink.begin(new SnapshotHeader(revision, leases, entries.size()));
    for (Entry entry : entries) {
      sink.add(entry);
    }
    return revision;
  }

  /// Returns a source of this snapshot.
  public SnapshotSource source() {
    SnapshotHeader header = new SnapshotHeader(revision, leases, entries.size());
    Iterator<Entry> remaining = entries.iterator();
    return new SnapshotSource() {
      @Override
      public SnapshotHeader header() {
        return header;
      }

      @Override
      public Optional<Entry> next() {
        return remaining.hasNext() ? Optional.of(remaining.next()) : Optional.empty();
      }
    };
  }
}
