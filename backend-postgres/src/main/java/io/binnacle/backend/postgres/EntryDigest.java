package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/// Hashes entries as the built-in stores do: `migrate` compares the hashes of two stores. Confined
/// to one thread.
final class EntryDigest {
  private final MessageDigest digest = sha256();

  /// Adds the next entry in the order of keys.
  void add(Entry entry) {
    for (Bytes bytes : List.of(entry.key(), entry.value())) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array());
      digest.update(bytes.unsafeArray());
    }
    digest.update(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(entry.createRevision())
            .putLong(entry.modRevision())
            .putLong(entry.version())
            .array());
  }

  Bytes finish() {
    return Bytes.wrap(digest.digest());
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
