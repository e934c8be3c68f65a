package io.binnacle.encryption;

import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;

/// What encrypts and decrypts objects, in an [EncryptionConfiguration].
public sealed interface EncryptionProvider {
  /// Leaves objects as they are.
  record Identity() implements EncryptionProvider {}

  /// Has its keys in the file.
  record LocalKeys(EncryptionAlgorithm algorithm, List<NamedKey> keys)
      implements EncryptionProvider {}

  /// Has a key service encrypt its keys.
  ///
  /// @param socket the path of the service's Unix socket; empty for the key provider of a plugin
  record KeyService(String name, String socket, Duration timeout) implements EncryptionProvider {
    static final Duration USUAL_TIMEOUT = Duration.ofSeconds(3);

    /// Whether this is the key provider of a plugin that has this name.
    public boolean isKeyProvider(String providerName) {
      return socket.isEmpty() && name.equals(providerName);
    }
  }

  /// A key, whose name is stored with each value.
  record NamedKey(String name, Bytes secret) {
    /// Without the secret, which must not be logged.
    @Override
    public String toString() {
      return name;
    }
  }
}
