package io.binnacle.encryption;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.registry.EncryptedValue;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.Optional;

/// Encrypts and decrypts single values, for those that have no store. Confined to one thread.
public final class ValueEncryption {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  private final Encryption encryption;
  private long lastCheck = System.nanoTime();

  public ValueEncryption(Encryption encryption) {
    this.encryption = encryption;
  }

  public static boolean isEncrypted(Bytes value) {
    return EncryptedValue.isEncrypted(value.unsafeArray());
  }

  /// Adds the key that has encrypted a value to the reason why it cannot be read.
  public static String withKeyName(String reason, Bytes value) {
    return EncryptedValue.withKeyName(reason, value.unsafeArray());
  }

  /// Returns the plain value of an object.
  ///
  /// @throws SpiException naming the key that is needed
  public Bytes decrypt(Entry stored) throws SpiException {
    if (!isEncrypted(stored.value())) {
      return stored.value();
    }
    Bytes plain = encryption.decrypt(stored).value();
    if (isEncrypted(plain)) {
      throw new EncryptionException(withKeyName("no provider is configured for it", plain));
    }
    Optional<String> reason = UnreadableValue.reasonOf(plain);
    if (reason.isPresent()) {
      throw new EncryptionException(reason.get());
    }
    return plain;
  }

  /// Returns the value to store.
  ///
  /// @throws SpiException when a key service does not work
  public Bytes encrypt(Bytes key, Bytes plain) throws SpiException {
    if (System.nanoTime() - lastCheck > CHECK_INTERVAL.toNanos()) {
      encryption.checkKeyServices();
      lastCheck = System.nanoTime();
    }
    try {
      return encryption.encrypt(key, plain);
    } catch (ApiException e) {
      throw new EncryptionException(String.valueOf(e.getMessage()), e);
    }
  }
}
