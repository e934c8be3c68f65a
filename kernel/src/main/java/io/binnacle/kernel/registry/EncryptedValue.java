package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apimachinery.error.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes a stored value in kube-apiserver's encrypted format, and reads which key encrypted
/// it. A server without that key must still report it. Names and IDs of keys are not secret. Pure.
public final class EncryptedValue {
  /// kube-apiserver's error for an encrypted value of a resource that is not configured for it.
  public static final String UNEXPECTED = "identity transformer tried to read encrypted data";

  /// The start of every encrypted value, and of no JSON.
  private static final byte[] MARKER = "k8s:enc:".getBytes(StandardCharsets.US_ASCII);

  /// The type of the provider, and the name of its key or of its KMS plugin.
  private static final Pattern PREFIX = Pattern.compile("k8s:enc:([a-z]+):v\\d:([^:]+):");

  private static final int MAX_PREFIX_BYTES = 256;

  /// The field `keyID` of the protobuf message `EncryptedObject` of KMS v2.
  public static final int KMS_KEY_ID = 2;

  private EncryptedValue() {}

  public static boolean isEncrypted(byte[] value) {
    return value.length >= MARKER.length
        && Arrays.equals(value, 0, MARKER.length, MARKER, 0, MARKER.length);
  }

  /// @param keyId empty if it is unknown
  public static String describeKmsKey(String provider, Optional<String> keyId) {
    return keyId.map(id -> "the key " + FieldError.quote(id)).orElse("a key")
        + " of the kms provider "
        + FieldError.quote(provider);
  }

  /// Adds the key to the reason why a value cannot be decrypted, if the value names one.
  public static String withKeyName(String reason, byte[] stored) {
    return reason
        + describeKey(stored).map(key -> "; the object is encrypted with " + key).orElse("");
  }

  /// Describes the key that a value names.
  public static Optional<String> describeKey(byte[] stored) {
    int length = Math.min(stored.length, MAX_PREFIX_BYTES);
    Matcher prefix = PREFIX.matcher(new String(stored, 0, length, StandardCharsets.ISO_8859_1));
    if (!prefix.lookingAt()) {
      return Optional.empty();
    }
    String kind = prefix.group(1);
    String name =
        new String(stored, prefix.start(2), prefix.group(2).length(), StandardCharsets.UTF_8);
    return Optional.of(
        kind.equals("kms")
            ? describeKmsKey(name, kmsKeyId(stored, prefix.end()))
            : "the " + kind + " key " + FieldError.quote(name));
  }

  private static Optional<String> kmsKeyId(byte[] stored, int start) {
    try {
      byte[] message = Arrays.copyOfRange(stored, start, stored.length);
      return Optional.of(ProtobufMessage.read(message).text(KMS_KEY_ID));
    } catch (MalformedException damaged) {
      return Optional.empty();
    }
  }
}
