package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.options.EncryptionOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.Optional;

/// Reads from the configuration the options for the encryption of stored objects.
public final class EncryptionSettings {
  private EncryptionSettings() {}

  /// @throws ConfigurationException naming the settings that exclude each other
  public static EncryptionOptions of(Configuration configuration) throws ConfigurationException {
    Optional<Path> file = configuration.path(Setting.ENCRYPTION_PROVIDER_CONFIG);
    boolean encryptsSecrets = configuration.isTrue(Setting.ENCRYPT_SECRETS);
    if (file.isPresent() && encryptsSecrets) {
      throw configuration.error(
          Setting.ENCRYPT_SECRETS,
          "cannot be used together with --encryption-provider-config, which defines how Secrets are"
              + " encrypted");
    }
    boolean automaticReload =
        configuration.get(Setting.ENCRYPTION_PROVIDER_CONFIG_AUTOMATIC_RELOAD);
    Optional<ExtensionChoice> keyProvider = keyProvider(configuration);
    if (keyProvider.isPresent() && encryptsSecrets) {
      throw new ConfigurationException(
          keyProvider.get().path(),
          "cannot be used together with --encrypt-secrets; remove that flag; the Secrets that it"
              + " encrypted stay readable");
    }
    return new EncryptionOptions(file, automaticReload, encryptsSecrets, keyProvider);
  }

  /// Returns the key provider that has a section in the configuration file.
  static Optional<ExtensionChoice> keyProvider(Configuration configuration)
      throws ConfigurationException {
    ObjectValue sections = configuration.sections(ExtensionPoint.ENCRYPTION);
    if (sections.size() > 1) {
      throw new ConfigurationException(
          configuration.fileName() + ": " + ExtensionPoint.ENCRYPTION.key(),
          "only one key provider can encrypt Secrets");
    }
    if (sections.isEmpty()) {
      return Optional.empty();
    }
    String name = sections.nameAt(0);
    String path = configuration.fileName() + ": " + ExtensionPoint.ENCRYPTION.key() + "." + name;
    return Optional.of(
        new ExtensionChoice(name, sections.object(name).orElse(ObjectValue.empty()), path, path));
  }
}
