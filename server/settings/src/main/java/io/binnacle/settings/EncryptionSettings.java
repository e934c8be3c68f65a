package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.BOOLEAN;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.OFF;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.encryption.OfflineEncryption;
import io.binnacle.server.options.EncryptionOptions;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.Optional;

/// The settings for the encryption of stored objects.
public final class EncryptionSettings {
  final Setting<Boolean> encryptSecrets =
      flag(Topic.ENCRYPTION, "encrypt-secrets", BOOLEAN)
          .help(
              "Encrypt Secrets at rest with a key that is generated in the data directory. Enabled"
                  + " by default when the server command creates a cluster. Once the key exists,"
                  + " the flag has no effect. Cannot be combined with"
                  + " --encryption-provider-config.");
  public final Setting<Path> providerConfig =
      flag(Topic.ENCRYPTION, OfflineEncryption.PROVIDER_CONFIG, FILE)
          .help(
              "EncryptionConfiguration file, as for kube-apiserver. It defines which resources are"
                  + " encrypted at rest, and how.");
  final Setting<Boolean> automaticReload =
      flag(Topic.ENCRYPTION, "encryption-provider-config-automatic-reload", OFF)
          .requiring(providerConfig)
          .help("Reload the EncryptionConfiguration file when it changes.");

  EncryptionSettings() {}

  /// @param createsCluster whether this start of the `server` command creates its cluster
  /// @throws ConfigurationException naming the settings that exclude each other
  public EncryptionOptions read(Configuration configuration, boolean createsCluster)
      throws ConfigurationException {
    Optional<Path> file = configuration.path(providerConfig);
    Optional<Boolean> chosen = configuration.find(encryptSecrets);
    boolean encryptsSecrets = chosen.orElse(false);
    if (file.isPresent() && encryptsSecrets) {
      throw configuration.error(
          encryptSecrets,
          "cannot be used together with --encryption-provider-config, which defines how Secrets are"
              + " encrypted");
    }
    boolean reloads = configuration.get(automaticReload);
    Optional<ExtensionChoice> keyProvider = keyProvider(configuration);
    if (keyProvider.isPresent() && encryptsSecrets) {
      throw new ConfigurationException(
          keyProvider.get().path(),
          "cannot be used together with --encrypt-secrets; remove that flag; the Secrets that it"
              + " encrypted stay readable");
    }
    boolean isDefault =
        createsCluster
            && file.isEmpty()
            && keyProvider.isEmpty()
            && !configuration.isTrue(Setting.STORE_ONLY);
    return new EncryptionOptions(
        file, reloads, chosen.orElse(isDefault), chosen.equals(Optional.of(false)), keyProvider);
  }

  /// Returns the key provider that has a section in the configuration file.
  private static Optional<ExtensionChoice> keyProvider(Configuration configuration)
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
