package io.binnacle.apimachinery.storage;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Reads what [BackupWriter] wrote, one entry at a time. Confined to one thread.
///
/// Each method that reads throws a [StorageException] with `CORRUPT` if the input is not a
/// complete, undamaged backup.
public final class BackupReader implements SnapshotSource {
  /// The maximum length of a key or value. Only a damaged file has a greater one.
  private static final int MAX_LENGTH = 64 << 20;

  /// A damaged length must not fill the heap, so a longer value is allocated as it arrives.
  private static final int MAX_PREALLOCATED_LENGTH = 4 << 20;

  private final MessageDigest digest = Sha256.newDigest();
  private final DataInputStream data;
  private final SnapshotHeader header;
  private int entriesRead;
  private boolean isVerified;

  private BackupReader(InputStream in, boolean verifiesChecksum) throws IOException {
    isVerified = !verifiesChecksum;
    data = new DataInputStream(verifiesChecksum ? new DigestInputStream(in, digest) : in);
    if (data.readLong() != BackupWriter.MAGIC) {
      throw new IOException("it does not start with the header of a backup");
    }
    long revision = data.readLong();
    SortedMap<Long, Long> leases = new TreeMap<>();
    int leaseCount = data.readInt();
    for (int i = 0; i < leaseCount; i++) {
      leases.put(data.readLong(), data.readLong());
    }
    header = new SnapshotHeader(revision, leases, data.readInt());
  }

  /// Reads everything before the entries.
  ///
  /// @param in should be buffered; is neither closed nor read beyond the backup
  public static BackupReader open(InputStream in) throws StorageException {
    return open(in, /* verifiesChecksum= */ true);
  }

  /// As [#open(InputStream)], for a stream that detects damage itself. The checksum at the end is
  /// neither computed nor read.
  public static BackupReader openProtected(InputStream in) throws StorageException {
    return open(in, /* verifiesChecksum= */ false);
  }

  private static BackupReader open(InputStream in, boolean verifiesChecksum)
      throws StorageException {
    try {
      return new BackupReader(in, verifiesChecksum);
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  /// Reads a whole backup, and passes each entry to a consumer before the checksum is verified.
  public static void readEntries(InputStream in, Consumer<Entry> consumer) throws StorageException {
    BackupReader reader = open(in);
    for (Optional<Entry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
      consumer.accept(entry.get());
    }
  }

  @Override
  public SnapshotHeader header() {
    return header;
  }

  @Override
  public Optional<Entry> next() throws StorageException {
    return hasNext() ? Optional.of(readEntry()) : Optional.empty();
  }

  /// Returns whether another entry follows. Returns false only after it has verified the checksum.
  public boolean hasNext() throws StorageException {
    if (entriesRead < header.entryCount()) {
      return true;
    }
    if (!isVerified) {
      verifyChecksum();
      isVerified = true;
    }
    return false;
  }

  private Entry readEntry() throws StorageException {
    entriesRead++;
    try {
      return new Entry(
          readBytes(),
          readBytes(),
          data.readLong(),
          data.readLong(),
          data.readLong(),
          data.readLong());
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  private Bytes readBytes() throws IOException {
    int length = data.readInt();
    if (length < 0 || length > MAX_LENGTH) {
      throw new IOException("invalid length " + length);
    }
    if (length <= MAX_PREALLOCATED_LENGTH) {
      byte[] bytes = new byte[length];
      data.readFully(bytes);
      return Bytes.wrap(bytes);
    }
    byte[] bytes = data.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return Bytes.wrap(bytes);
  }

  private void verifyChecksum() throws StorageException {
    byte[] expected = digest.digest();
    try {
      if (!Arrays.equals(expected, data.readNBytes(expected.length))) {
        throw new IOException("its checksum does not match");
      }
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  private static StorageException damaged(IOException e) {
    String reason = e instanceof EOFException ? "it is truncated" : e.getMessage();
    return new StorageException(
        StorageException.Code.CORRUPT, "the backup is damaged: " + reason, e);
  }
}
