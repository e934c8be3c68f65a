package io.binnacle.kernel.registry;

import io.binnacle.spi.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The value that an encrypting store returns instead of one that it cannot decrypt: a reason,
/// which no JSON is mistaken for. So one object does not make a list or a watch of all others fail.
/// An encrypted value is unreadable as well: it belongs to a resource without a rule. Pure.
public final class UnreadableValue {
  private static final Bytes MARK = Bytes.utf8("!unreadable ");

  private UnreadableValue() {}

  public static Bytes of(String reason) {
    return Bytes.utf8(MARK.utf8() + reason);
  }

  /// Returns why a value could not be decrypted; empty if the value is readable.
  public static Optional<String> reasonOf(Bytes value) {
    if (value.length() == 0 || value.at(0) == '{') {
      return Optional.empty();
    }
    if (EncryptedValue.isEncrypted(value.unsafeArray())) {
      return Optional.of(
          EncryptedValue.withKeyName(EncryptedValue.UNEXPECTED, value.unsafeArray()));
    }
    int start = MARK.length();
    return value.startsWith(MARK)
        ? Optional.of(
            new String(value.unsafeArray(), start, value.length() - start, StandardCharsets.UTF_8))
        : Optional.empty();
  }
}
