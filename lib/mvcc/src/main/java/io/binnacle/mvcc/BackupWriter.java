package io.binnacle.mvcc;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Map;

/// Writes a [Backup] one entry at a time. No reader accepts the output without [#finish]. Confined
/// to one thread.
public final class BackupWriter {
  private static final int BUFFER_BYTES = 64 << 10;

  private final MessageDigest digest = Sha256.newDigest();
  private final OutputStream out;
  private final DataOutputStream data;

  /// Writes everything before the entries.
  ///
  /// @param leases the TTL of each lease in milliseconds, by lease id
  /// @param entryCount how often [#add] will be called
  public BackupWriter(OutputStream out, long revision, Map<Long, Long> leases, int entryCount)
      throws IOException {
    this.out = out;
    this.data =
        new DataOutputStream(
            new BufferedOutputStream(new DigestOutputStream(out, digest), BUFFER_BYTES));
    data.writeLong(Backup.MAGIC);
    data.writeLong(revision);
    data.writeInt(leases.size());
    for (Map.Entry<Long, Long> lease : leases.entrySet()) {
      data.writeLong(lease.getKey());
      data.writeLong(lease.getValue());
    }
    data.writeInt(entryCount);
  }

  /// Writes the next entry in the order of the keys.
  public void add(Entry entry) throws IOException {
    write(entry.key());
    write(entry.value());
    data.writeLong(entry.createRevision());
    data.writeLong(entry.modRevision());
    data.writeLong(entry.version());
    data.writeLong(entry.leaseId());
  }

  /// Writes the checksum. Does not close the stream.
  public void finish() throws IOException {
    data.flush();
    out.write(digest.digest());
    out.flush();
  }

  private void write(Bytes bytes) throws IOException {
    data.writeInt(bytes.length());
    data.write(bytes.unsafeArray());
  }
}
