package io.binnacle.encryption;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.util.Map;

/// Encrypts data keys with a key that it keeps. Thread-safe; may block.
public interface KeyService {

  /// A data key, encrypted.
  ///
  /// @param keyId the id of the key that it is encrypted with
  /// @param annotations what the service needs to decrypt it; stored in plain text
  record EncryptedKey(String keyId, Bytes ciphertext, Map<String, Bytes> annotations) {
    public EncryptedKey {
      annotations = Map.copyOf(annotations);
    }
  }

  /// Returns the id of the key that [#wrap] uses now.
  ///
  /// @throws SpiException when the service does not work
  String currentKeyId() throws SpiException;

  EncryptedKey wrap(Bytes dataKey) throws SpiException;

  Bytes unwrap(EncryptedKey key) throws SpiException;
}
