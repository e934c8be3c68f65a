package io.binnacle.spi.encryption;

import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;

/// Wraps data-encryption keys with a key that stays with the provider (like KMS v2, KEP-3299). The
/// server encrypts objects itself, by AES-GCM with the object's key in the store as associated
/// data. Thread-safe.
///
/// The server calls [#currentKeyId] every minute, and [#wrap] with a new key when the ID changes.
/// Startup and writes wait for both calls, and [#unwrap] is not retried until it returns, so give
/// all three a timeout.
///
/// How the server uses it for an object, and how it reads the object again:
///
/// ```java
/// byte[] dataKey = new byte[32];
/// random.nextBytes(dataKey);
/// WrappedKey wrapped = keys.wrap(dataKey); // stored beside the encrypted object
///
/// byte[] again = keys.unwrap(wrapped);
/// boolean rewrite = !wrapped.keyId().equals(keys.currentKeyId());
/// ```
public interface KeyManagement extends Lifecycle {

  /// The id of the key that [#wrap] uses now. Objects that are encrypted with another key are
  /// encrypted again when they are next stored.
  String currentKeyId() throws SpiException;

  WrappedKey wrap(byte[] dataKey) throws SpiException;

  /// Decrypts a data key that [#wrap] encrypted.
  ///
  /// @throws SpiException of kind `CALLER` when the key is unknown, `UNAVAILABLE` when the provider
  ///   cannot be reached
  byte[] unwrap(WrappedKey key) throws SpiException;
}
