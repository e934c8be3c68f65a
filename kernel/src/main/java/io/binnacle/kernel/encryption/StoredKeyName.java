package io.binnacle.kernel.encryption;

import io.binnacle.apimachinery.error.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells from a stored value which key has encrypted it. Names and ids of keys are no secrets.
/// Pure.
final class StoredKeyName {
  /// The kind of provider, and the name of its key or of its service.
  private static final Pattern PREFIX = Pattern.compile("k8s:enc:([a-z]+):v\\d:([^:]+):");

  private static final int MAX_PREFIX_BYTES = 256;

  private StoredKeyName() {}

  /// Adds the key to the reason why a value cannot be decrypted, if the value names one.
  static String addTo(String reason, byte[] stored) {
    int length = Math.min(stored.length, MAX_PREFIX_BYTES);
    Matcher prefix = PREFIX.matcher(new String(stored, 0, length, StandardCharsets.ISO_8859_1));
    if (!prefix.lookingAt()) {
      return reason;
    }
    String kind = prefix.group(1);
    String name =
        FieldError.quote(
            new String(stored, prefix.start(2), prefix.group(2).length(), StandardCharsets.UTF_8));
    String key =
        kind.equals("kms")
            ? EnvelopeCipher.keyIdOf(stored, prefix.end())
                    .map(id -> "the key " + FieldError.quote(id))
                    .orElse("a key")
                + " of the kms provider "
                + name
            : "the " + kind + " key " + name;
    return reason + "; the object is encrypted with " + key;
  }
}
