package io.binnacle.kernel.encryption;

import io.binnacle.apimachinery.crypto.Sha256;
import io.binnacle.apimachinery.error.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells from a stored value which key has encrypted it. Names and ids of keys are no secrets.
/// Pure.
final class StoredKeyName {
  /// The kind of provider, and the name of its key or of its service.
  private static final Pattern PREFIX = Pattern.compile("k8s:enc:([a-z]+):v\\d:([^:]+):");

  private static final int MAX_PREFIX_BYTES = 256;
  private static final int FINGERPRINT_DIGITS = 12;

  private StoredKeyName() {}

  /// Describes a key of the configuration. The fingerprint tells apart keys with the same name.
  static String ofLocalKey(EncryptionAlgorithm algorithm, EncryptionProvider.NamedKey key) {
    String hash =
        Sha256.hex(
            "binnacle key fingerprint " + HexFormat.of().formatHex(key.secret().unsafeArray()));
    return "the %s key %s (fingerprint %s)"
        .formatted(
            algorithm.field(), FieldError.quote(key.name()), hash.substring(0, FINGERPRINT_DIGITS));
  }

  /// @param keyId empty if it is unknown
  static String ofKmsKey(String provider, Optional<String> keyId) {
    return keyId.map(id -> "the key " + FieldError.quote(id)).orElse("a key")
        + " of the kms provider "
        + FieldError.quote(provider);
  }

  /// Adds the key to the reason why a value cannot be decrypted, if the value names one.
  static String addTo(String reason, byte[] stored) {
    int length = Math.min(stored.length, MAX_PREFIX_BYTES);
    Matcher prefix = PREFIX.matcher(new String(stored, 0, length, StandardCharsets.ISO_8859_1));
    if (!prefix.lookingAt()) {
      return reason;
    }
    String kind = prefix.group(1);
    String name =
        new String(stored, prefix.start(2), prefix.group(2).length(), StandardCharsets.UTF_8);
    String key =
        kind.equals("kms")
            ? ofKmsKey(name, EnvelopeCipher.keyIdOf(stored, prefix.end()))
            : "the " + kind + " key " + FieldError.quote(name);
    return reason + "; the object is encrypted with " + key;
  }
}
