package io.binnacle.cluster.backup;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.value.Bytes;
import java.security.MessageDigest;

/// Computes the SHA-256 of a stream. Confined to one thread.
final class Sha256Checksum {
  static final int LENGTH = 32;

  private final MessageDigest digest = Sha256.newDigest();

  void add(byte[] bytes, int from, int length) {
    digest.update(bytes, from, length);
  }

  byte[] sum() {
    return digest.digest();
  }

  static Bytes sha256(byte[] bytes) {
    return Bytes.wrap(Sha256.of(bytes));
  }
}
