package io.binnacle.mvcc;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/// Computes the hash by which members and copies of a store are compared. Different releases must
/// compute the same. Confined to one thread.
public final class StateHash {
  private final MessageDigest digest = Sha256.newDigest();

  /// Adds the next live entry in the order of the keys.
  public void add(Entry entry) {
    addWithLength(entry.key());
    addWithLength(entry.value());
    digest.update(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(entry.createRevision())
            .putLong(entry.modRevision())
            .putLong(entry.version())
            .flip());
  }

  public Bytes finish() {
    return Bytes.wrap(digest.digest());
  }

  private void addWithLength(Bytes bytes) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).flip());
    digest.update(bytes.unsafeArray());
  }
}
