package io.binnacle.mvcc;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A backup of a store: its live entries and its leases at one revision.
///
/// The file has a header, the leases, the entries in the order of their keys, and a SHA-256
/// checksum of everything before it.
///
/// @param leases the TTL of each lease in milliseconds, by lease id
public record Backup(long revision, SortedMap<Long, Long> leases, List<Entry> entries) {
  /// The first bytes of each backup: `BNCLSNA1`.
  private static final long MAGIC = 0x42_4e_43_4c_53_4e_41_31L;

  /// The maximum length of a key or value. Only a damaged file has a greater one.
  private static final int MAX_LENGTH = 64 << 20;

  /// Writes a revision and the leases as a backup. Does not close `out`.
  public static void write(StoreRevision revision, Map<Long, Long> leases, OutputStream out)
      throws IOException {
    MessageDigest digest = sha256();
    DataOutputStream data =
        new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(out, digest), 65536));
    data.writeLong(MAGIC);
    data.writeLong(revision.number());
    data.writeInt(leases.size());
    for (Map.Entry<Long, Long> lease : leases.entrySet()) {
      data.writeLong(lease.getKey());
      data.writeLong(lease.getValue());
    }
    data.writeInt(revision.state().size());
    List<IOException> failures = new ArrayList<>();
    revision
        .state()
        .visit(
            KeyRange.all(),
            entry -> {
              try {
                write(entry, data);
                return true;
              } catch (IOException e) {
                failures.add(e);
                return false;
              }
            });
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    data.flush();
    out.write(digest.digest());
    out.flush();
  }

  /// Reads a whole backup.
  ///
  /// @throws StorageException `CORRUPT` if the input is not a complete, undamaged backup
  public static Backup read(InputStream in) throws StorageException {
    List<Entry> entries = new ArrayList<>();
    Backup withoutEntries = read(in, entries::add);
    return new Backup(withoutEntries.revision(), withoutEntries.leases(), entries);
  }

  /// As [#read(InputStream)], but passes each entry to a consumer instead of keeping it in memory.
  public static void readEntries(InputStream in, Consumer<Entry> consumer) throws StorageException {
    var _ = read(in, consumer);
  }

  private static Backup read(InputStream in, Consumer<Entry> entries) throws StorageException {
    MessageDigest digest = sha256();
    DataInputStream data = new DataInputStream(new DigestInputStream(in, digest));
    try {
      if (data.readLong() != MAGIC) {
        throw new IOException("it does not start with the header of a backup");
      }
      long revision = data.readLong();
      SortedMap<Long, Long> leases = new TreeMap<>();
      int leaseCount = data.readInt();
      for (int i = 0; i < leaseCount; i++) {
        leases.put(data.readLong(), data.readLong());
      }
      int count = data.readInt();
      for (int i = 0; i < count; i++) {
        entries.accept(readEntry(data));
      }
      byte[] expected = digest.digest();
      if (!Arrays.equals(expected, in.readNBytes(expected.length))) {
        throw new IOException("its checksum does not match");
      }
      return new Backup(revision, leases, List.of());
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "the backup is damaged: " + e.getMessage(), e);
    }
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private static void write(Entry entry, DataOutputStream data) throws IOException {
    write(entry.key(), data);
    write(entry.value(), data);
    data.writeLong(entry.createRevision());
    data.writeLong(entry.modRevision());
    data.writeLong(entry.version());
    data.writeLong(entry.leaseId());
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

  private static void write(Bytes bytes, DataOutputStream data) throws IOException {
    data.writeInt(bytes.length());
    data.write(bytes.unsafeArray());
  }

  private static Bytes readBytes(DataInputStream data) throws IOException {
    int length = data.readInt();
    if (length < 0 || length > MAX_LENGTH) {
      throw new IOException("invalid length " + length);
    }
    byte[] bytes = data.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException("it is truncated");
    }
    return Bytes.wrap(bytes);
  }
}
