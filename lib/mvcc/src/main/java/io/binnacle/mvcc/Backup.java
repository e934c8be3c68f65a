package io.binnacle.mvcc;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A backup of a store: its live entries and its leases at one revision. [BackupReader] and
/// [BackupWriter] handle one entry at a time, for a store that is larger than the heap.
///
/// The file has a header, the leases, the entries in the order of their keys, and a SHA-256
/// checksum of everything before it.
///
/// @param leases the TTL of each lease in milliseconds, by lease id
public record Backup(long revision, SortedMap<Long, Long> leases, List<Entry> entries) {
  /// The first bytes of each backup: `BNCLSNA1`.
  static final long MAGIC = 0x42_4e_43_4c_53_4e_41_31L;

  /// Writes a revision and the leases as a backup. Does not close `out`.
  public static void write(StoreRevision revision, Map<Long, Long> leases, OutputStream out)
      throws IOException {
    BackupWriter writer = new BackupWriter(out, revision.number(), leases, revision.state().size());
    for (Entry entry : revision.state()) {
      writer.add(entry);
    }
    writer.finish();
  }

  /// Reads a whole backup into the heap.
  ///
  /// @throws StorageException `CORRUPT` if the input is not a complete, undamaged backup
  public static Backup read(InputStream in) throws StorageException {
    return read(in, UnaryOperator.identity());
  }

  /// As [#read(InputStream)], but only the keys must fit into the heap.
  ///
  /// @param offload moves a value out of the heap
  public static Backup read(InputStream in, UnaryOperator<Bytes> offload) throws StorageException {
    BackupReader reader = BackupReader.open(in);
    List<Entry> entries = new ArrayList<>();
    while (reader.hasNext()) {
      Entry entry = reader.next();
      entries.add(entry.withValue(offload.apply(entry.value())));
    }
    return new Backup(reader.revision(), reader.leases(), entries);
  }

  /// As [#read(InputStream)], but passes each entry to a consumer instead of keeping it in memory.
  public static void readEntries(InputStream in, Consumer<Entry> consumer) throws StorageException {
    BackupReader reader = BackupReader.open(in);
    while (reader.hasNext()) {
      consumer.accept(reader.next());
    }
  }
}
