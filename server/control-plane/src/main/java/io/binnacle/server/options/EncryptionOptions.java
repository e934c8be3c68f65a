package io.binnacle.server.options;

import io.binnacle.kernel.plugin.ExtensionChoice;
import java.nio.file.Path;
import java.util.Optional;

/// The options for the encryption of stored objects.
///
/// @param configurationFile the `EncryptionConfiguration`, if the administrator provides one
/// @param automaticReload whether that file is read again when it changes
/// @param encryptsSecrets whether to make a key for Secrets, if there is none yet
/// @param acceptsPlainSecrets whether the administrator has decided against that key
/// @param keyProvider the extension that encrypts the keys of objects, if one is configured
public record EncryptionOptions(
    Optional<Path> configurationFile,
    boolean automaticReload,
    boolean encryptsSecrets,
    boolean acceptsPlainSecrets,
    Optional<ExtensionChoice> keyProvider) {
  /// Nothing is encrypted.
  public static final EncryptionOptions NONE =
      new EncryptionOptions(
          Optional.empty(),
          /* automaticReload= */ false,
          /* encryptsSecrets= */ false,
          /* acceptsPlainSecrets= */ false,
          Optional.empty());
}
