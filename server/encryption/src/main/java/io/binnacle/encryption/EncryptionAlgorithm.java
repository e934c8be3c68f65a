package io.binnacle.encryption;

import java.util.Locale;
import java.util.random.RandomGenerator;

/// The providers of an `EncryptionConfiguration` whose keys are in the file.
enum EncryptionAlgorithm {
  AESGCM,
  AESCBC,
  SECRETBOX;

  private static final int LONGEST_KEY = 32;

  /// Its name in the configuration.
  String field() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The beginning of values that it has encrypted; the name of the key follows.
  String prefix() {
    return "k8s:enc:" + field() + ":v1:";
  }

  boolean acceptsKeyOf(int bytes) {
    return bytes == LONGEST_KEY || (this != SECRETBOX && (bytes == 16 || bytes == 24));
  }

  /// The accepted lengths of keys, as Go prints them.
  String keyLengths() {
    return this == SECRETBOX ? "32" : "16 24 32";
  }

  /// The error for a value that was encrypted with another key.
  String noKeyFits() {
    return "no matching key was found for the provided "
        + (this == SECRETBOX ? "Secretbox" : "AES")
        + " transformer";
  }

  ValueCipher cipher(byte[] key, RandomGenerator random) {
    return switch (this) {
      case AESGCM -> new AesGcmCipher(key, random);
      case AESCBC -> new AesCbcCipher(key, random);
      case SECRETBOX -> new SecretboxCipher(key, random);
    };
  }
}
