package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.value.Bytes;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// Writes and restores snapshots: a header, the revision, the leases, the entries, and a SHA-256 of
/// all that. Binnacle's own stores have the same format, so backups move between them and this one.
final class Snapshots {
  /// "BNCLSNA1" in ASCII.
  private static final long HEADER = 0x424e434c534e4131L;

  private Snapshots() {}

  static void write(Transaction transaction, State state, OutputStream out)
      throws SQLException, StorageException {
    transaction.allowPauses();
    MessageDigest digest = EntryDigest.sha256();
    DataOutputStream data =
        new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(out, digest)));
    try {
      data.writeLong(HEADER);
      data.writeLong(state.revision());
      List<Lease> leases = PostgresLeases.list(transaction);
      data.writeInt(leases.size());
      for (Lease lease : leases) {
        data.writeLong(lease.id());
        data.writeLong(lease.ttl().toMillis());
      }
      data.writeInt(Math.toIntExact(state.keys()));
      new EntriesTable(transaction).visitAll(state.revision(), entry -> writeEntry(entry, data));
      data.flush();
      out.write(digest.digest());
      out.flush();
    } catch (IOException e) {
      throw new StorageException(Code.CLOSED, "cannot write the snapshot: " + e.getMessage(), e);
    }
  }

  private static void writeEntry(Entry entry, DataOutputStream data) throws IOException {
    for (Bytes bytes : List.of(entry.key(), entry.value())) {
      data.writeInt(bytes.length());
      data.write(bytes.unsafeArray());
    }
    data.writeLong(entry.createRevision());
    data.writeLong(entry.modRevision());
    data.writeLong(entry.version());
    data.writeLong(entry.leaseId());
  }

  /// What a snapshot has besides its entries.
  ///
  /// @param leases the TTL in milliseconds by lease ID
  /// @param bytes the size of all keys and values
  private record Summary(long revision, SortedMap<Long, Long> leases, int keys, long bytes) {}

  @FunctionalInterface
  private interface EntryConsumer {
    void accept(Entry entry, int position) throws SQLException;
  }

  /// Fills empty tables. The caller does not commit if this fails.
  static void restore(Transaction transaction, InputStream in, long revisionBump)
      throws SQLException, StorageException {
    transaction.allowPauses();
    Summary snapshot = read(in, new EntriesTable(transaction)::insert);
    for (Map.Entry<Long, Long> lease : snapshot.leases().entrySet()) {
      PostgresLeases.insert(transaction, lease.getKey(), lease.getValue());
    }
    long revision = snapshot.revision() + revisionBump;
    transaction.execute(
        "UPDATE binnacle_state SET (revision, compacted, purged, keys, bytes, last_lease)"
            + " = (?, ?, ?, ?, ?, ?)",
        revision,
        revision,
        revision,
        snapshot.keys(),
        snapshot.bytes(),
        snapshot.leases().isEmpty() ? 0 : snapshot.leases().lastKey());
  }

  /// Returns the snapshot's revision if the tables are as [#restore] would leave them, with any
  /// bump.
  static OptionalLong restoredRevision(Transaction transaction, State state, InputStream in)
      throws SQLException, StorageException {
    transaction.allowPauses();
    EntryDigest expected = new EntryDigest();
    Summary snapshot = read(in, (entry, _) -> expected.add(entry));
    List<Long> leases = PostgresLeases.list(transaction).stream().map(Lease::id).toList();
    if (state.revision() < snapshot.revision()
        || state.revision() != state.compacted()
        || !leases.equals(List.copyOf(snapshot.leases().keySet()))) {
      return OptionalLong.empty();
    }
    EntryDigest actual = new EntryDigest();
    new EntriesTable(transaction).visitAll(state.revision(), actual::add);
    return actual.finish().equals(expected.finish())
        ? OptionalLong.of(snapshot.revision())
        : OptionalLong.empty();
  }

  private static Summary read(InputStream in, EntryConsumer entries)
      throws SQLException, StorageException {
    MessageDigest digest = EntryDigest.sha256();
    DataInputStream data = new DataInputStream(new DigestInputStream(in, digest));
    try {
      if (data.readLong() != HEADER) {
        throw new IOException("it does not start with the header of a snapshot");
      }
      long revision = data.readLong();
      SortedMap<Long, Long> leases = new TreeMap<>();
      for (int left = data.readInt(); left > 0; left--) {
        leases.put(data.readLong(), data.readLong());
      }
      int keys = data.readInt();
      long bytes = 0;
      for (int position = 0; position < keys; position++) {
        Entry entry = readEntry(data);
        entries.accept(entry, position);
        bytes += EntriesTable.size(entry);
      }
      if (!Arrays.equals(digest.digest(), in.readNBytes(digest.getDigestLength()))) {
        throw new IOException("its checksum does not match");
      }
      return new Summary(revision, leases, keys, bytes);
    } catch (IOException e) {
      String reason = e instanceof EOFException ? "it ends too early" : e.getMessage();
      throw new StorageException(Code.CORRUPT, "the snapshot is damaged: " + reason, e);
    }
  }

  private static Entry readEntry(DataInputStream data) throws IOException {
    return new Entry(
        readBytes(data),
        readBytes(data),
        data.readLong(),
        data.readLong(),
        data.readLong(),
        data.readLong());
  }

  private static Bytes readBytes(DataInputStream data) throws IOException {
    int length = data.readInt();
    if (length < 0 || length > StorageLimits.COMMIT_BYTES) {
      throw new IOException("it has a key or value of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    data.readFully(bytes);
    return Bytes.wrap(bytes);
  }
}
