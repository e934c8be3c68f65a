package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the tables as a snapshot, and fills them from one.
final class Snapshots {
  private Snapshots() {}

  static void write(Transaction transaction, State state, SnapshotSink sink)
      throws SQLException, StorageException {
    transaction.allowPauses();
    SortedMap<Long, Long> leases = new TreeMap<>();
    for (Lease lease : PostgresLeases.list(transaction)) {
      leases.put(lease.id(), lease.ttl().toMillis());
    }
    sink.begin(new SnapshotHeader(state.revision(), leases, Math.toIntExact(state.keys())));
    new EntriesTable(transaction).visitAll(state.revision(), sink::add);
  }

  @FunctionalInterface
  private interface EntryConsumer {
    void accept(Entry entry, int position) throws SQLException;
  }

  /// Fills empty tables. The caller does not commit if this fails.
  static void restore(Transaction transaction, SnapshotSource source, long revisionBump)
      throws SQLException, StorageException {
    transaction.allowPauses();
    SnapshotHeader snapshot = source.header();
    long bytes = read(source, new EntriesTable(transaction)::insert);
    for (Map.Entry<Long, Long> lease : snapshot.leaseMillis().entrySet()) {
      PostgresLeases.insert(transaction, lease.getKey(), lease.getValue());
    }
    long revision = snapshot.revision() + revisionBump;
    transaction.execute(
        "UPDATE binnacle_state SET (revision, compacted, purged, keys, bytes, last_lease)"
            + " = (?, ?, ?, ?, ?, ?)",
        revision,
        revision,
        revision,
        snapshot.entryCount(),
        bytes,
        snapshot.leaseMillis().isEmpty() ? 0 : snapshot.leaseMillis().lastKey());
  }

  /// Returns the snapshot's revision if the tables are as [#restore] would leave them, with any
  /// bump.
  static OptionalLong restoredRevision(Transaction transaction, State state, SnapshotSource source)
      throws SQLException, StorageException {
    transaction.allowPauses();
    EntryDigest expected = new EntryDigest();
    SnapshotHeader snapshot = source.header();
    read(source, (entry, _) -> expected.add(entry));
    List<Long> leases = PostgresLeases.list(transaction).stream().map(Lease::id).toList();
    if (state.revision() < snapshot.revision()
        || state.revision() != state.compacted()
        || !leases.equals(List.copyOf(snapshot.leaseMillis().keySet()))) {
      return OptionalLong.empty();
    }
    EntryDigest actual = new EntryDigest();
    new EntriesTable(transaction).visitAll(state.revision(), actual::add);
    return actual.finish().equals(expected.finish())
        ? OptionalLong.of(snapshot.revision())
        : OptionalLong.empty();
  }

  /// Returns the size of all keys and values.
  private static long read(SnapshotSource source, EntryConsumer entries)
      throws SQLException, StorageException {
    long bytes = 0;
    int position = 0;
    for (Optional<Entry> entry = source.next(); entry.isPresent(); entry = source.next()) {
      entries.accept(entry.get(), position++);
      bytes += EntriesTable.size(entry.get());
    }
    return bytes;
  }
}
