package io.binnacle.auth.token;

import io.binnacle.apimachinery.hash.Sha256;

/// Hashes tokens and passwords, so that neither heap dumps nor the time of comparisons reveal them.
final class SecretHash {
  private SecretHash() {}

  static String of(String secret) {
    return Sha256.hex(secret);
  }
}
