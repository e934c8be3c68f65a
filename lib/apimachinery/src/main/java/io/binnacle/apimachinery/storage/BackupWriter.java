package io.binnacle.apimachinery.storage;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Map;

/// Writes the snapshot of any store in the format of backups, one entry at a time. Confined to one
/// thread.
///
/// The format has a header, the leases, the entries in the order of their keys, and a SHA-256
/// checksum of everything before it. [BackupReader] reads it.
public final class BackupWriter implements SnapshotSink {
  /// The first bytes of each backup: `BNCLSNA1`.
  static final long MAGIC = 0x42_4e_43_4c_53_4e_41_31L;

  private static final int BUFFER_BYTES = 64 << 10;
  private static final int NOT_BEGUN = -1;

  private final MessageDigest digest = Sha256.newDigest();
  private final OutputStream out;
  private final DataOutputStream data;
  private int remainingEntries = NOT_BEGUN;
  private Bytes lastKey = Bytes.empty();

  /// Passes a snapshot to a sink, as `Maintenance::snapshot` does.
  @FunctionalInterface
  public interface Producer<T> {
    T writeTo(SnapshotSink sink) throws StorageException;
  }

  private BackupWriter(OutputStream out) {
    this.out = out;
    this.data =
        new DataOutputStream(
            new BufferedOutputStream(new DigestOutputStream(out, digest), BUFFER_BYTES));
  }

  /// Writes a whole backup. After a failure it has no checksum, so no reader accepts it. Does not
  /// close `out`.
  ///
  /// @return the result of the producer
  /// @throws StorageException with an `IOException` as its cause if `out` fails
  public static <T> T write(OutputStream out, Producer<T> producer) throws StorageException {
    BackupWriter writer = new BackupWriter(out);
    T result = producer.writeTo(writer);
    writer.finish();
    return result;
  }

  @Override
  public void begin(SnapshotHeader header) throws StorageException {
    require(remainingEntries == NOT_BEGUN, "it has two headers");
    remainingEntries = header.entryCount();
    try {
      data.writeLong(MAGIC);
      data.writeLong(header.revision());
      data.writeInt(header.leaseMillis().size());
      for (Map.Entry<Long, Long> lease : header.leaseMillis().entrySet()) {
        data.writeLong(lease.getKey());
        data.writeLong(lease.getValue());
      }
      data.writeInt(header.entryCount());
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  @Override
  public void add(Entry entry) throws StorageException {
    require(remainingEntries > 0, "it has more entries than its header states");
    require(entry.key().compareTo(lastKey) > 0, "its keys are out of order");
    remainingEntries--;
    lastKey = entry.key();
    try {
      write(entry.key());
      write(entry.value());
      data.writeLong(entry.createRevision());
      data.writeLong(entry.modRevision());
      data.writeLong(entry.version());
      data.writeLong(entry.leaseId());
    } catch (IOException e) {
      throw unwritable(e);
    } catch (UncheckedIOException e) {
      throw StorageException.unreadableValue(e);
    }
  }

  private void finish() throws StorageException {
    require(remainingEntries == 0, "it is incomplete");
    try {
      data.flush();
      out.write(digest.digest());
      out.flush();
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /// A store's mistake must fail the backup now, and not the restore later.
  private static void require(boolean condition, String defect) throws StorageException {
    if (!condition) {
      throw new StorageException(
          StorageException.Code.ENGINE_FAILED, "the store's snapshot is invalid: " + defect);
    }
  }

  private static StorageException unwritable(IOException e) {
    return new StorageException(
        StorageException.Code.TIMEOUT, "the backup could not be written: " + e.getMessage(), e);
  }

  private void write(Bytes bytes) throws IOException {
    data.writeInt(bytes.length());
    data.write(bytes.unsafeArray());
  }
}
