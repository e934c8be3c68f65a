package io.binnacle.server.encryption;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.encryption.EncryptionConfiguration.Rule;
import io.binnacle.encryption.EncryptionFactory;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.EncryptionProvider;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.encryption.StorageResources;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The encryption of stored objects while no server runs.
public final class OfflineEncryption implements AutoCloseable {
  /// The key of the setting that names the `EncryptionConfiguration`.
  public static final String PROVIDER_CONFIG = "encryption-provider-config";

  private final Metrics metrics;
  private final ValueEncryption values;

  private OfflineEncryption(Metrics metrics, Encryption encryption) {
    this.metrics = metrics;
    this.values = new ValueEncryption(encryption);
  }

  /// @param file the `EncryptionConfiguration`; empty if nothing is encrypted
  /// @throws SpiException naming the file and what is wrong
  public static OfflineEncryption open(Optional<Path> file, Clock clock) throws SpiException {
    return file.isEmpty()
        ? none()
        : open(ConfiguredEncryption.read(file.get(), Optional.empty()), clock);
  }

  /// Returns the encryption that has no keys.
  public static OfflineEncryption none() {
    return new OfflineEncryption(new Metrics(), Encryption.none(resources()));
  }

  /// Returns an encryption with only the keys in an `EncryptionConfiguration`, for decrypting. It
  /// never contacts a key service.
  ///
  /// @param content the file's content; empty if there is none
  /// @param generated the content of the file of `--encrypt-secrets`; empty if there is none
  /// @param keyProvider the name of a plugin's key provider, which the file may refer to
  public static OfflineEncryption ofLocalKeys(
      Optional<Bytes> content, Optional<Bytes> generated, Optional<String> keyProvider, Clock clock)
      throws SpiException {
    EncryptionConfiguration configuration =
        content.isPresent()
            ? parse(content, keyProvider).withGeneratedKeys(parse(generated, Optional.empty()))
            : parse(generated, Optional.empty());
    return open(
        new EncryptionConfiguration(
            configuration.rules().stream().map(OfflineEncryption::withoutKeyServices).toList()),
        clock);
  }

  /// Returns the local keys that a backup contains; none if its configuration is invalid.
  public static ValueEncryption ofBackup(RecoveryFiles backup, Clock clock) {
    Optional<Bytes> content =
        backup
            .settings()
            .flatMap(recorded -> Optional.ofNullable(recorded.settings().get(PROVIDER_CONFIG)))
            .flatMap(path -> backup.contentOf(PROVIDER_CONFIG, path));
    Optional<Bytes> generated =
        Optional.ofNullable(backup.files().get(RecoveryFiles.PKI + "/" + SecretsKeyFile.NAME));
    Optional<String> keyProvider =
        backup.settings().flatMap(recorded -> keyProviderAmong(recorded.sections().stream()));
    // Local keys need nothing that is closed.
    try (OfflineEncryption encryption = ofLocalKeys(content, generated, keyProvider, clock)) {
      return encryption.values();
    } catch (SpiException invalid) {
      return new ValueEncryption(Encryption.none(resources()));
    }
  }

  /// Returns the key provider that has one of these sections of a configuration file.
  public static Optional<String> keyProviderAmong(Stream<String> sections) {
    String prefix = ExtensionPoint.ENCRYPTION.key() + ".";
    return sections
        .filter(section -> section.startsWith(prefix))
        .map(section -> section.substring(prefix.length()))
        .findFirst();
  }

  private static EncryptionConfiguration parse(
      Optional<Bytes> content, Optional<String> keyProvider) throws SpiException {
    return content.isEmpty()
        ? new EncryptionConfiguration(List.of())
        : EncryptionConfiguration.of(
            ObjectFile.parse("its content", content.get().unsafeArray()), keyProvider);
  }

  private static Rule withoutKeyServices(Rule rule) {
    return new Rule(
        rule.resources(),
        Stream.concat(
                rule.providers().stream().filter(EncryptionProvider.LocalKeys.class::isInstance),
                Stream.of(new EncryptionProvider.Identity()))
            .toList());
  }

  private static OfflineEncryption open(EncryptionConfiguration configuration, Clock clock)
      throws SpiException {
    Metrics metrics = new Metrics();
    try {
      EncryptionMetrics encryptionMetrics = new EncryptionMetrics(metrics.registry());
      EncryptionFactory factory =
          new EncryptionFactory(
              resources(),
              encryptionMetrics,
              encryptionMetrics.registerEnvelopes("", clock),
              new SecureRandom(),
              provider -> new GrpcKeyService(provider, encryptionMetrics));
      return new OfflineEncryption(metrics, factory.create(configuration));
    } catch (SpiException e) {
      metrics.close();
      throw e;
    }
  }

  /// All Kubernetes versions store the same resources.
  private static StorageResources resources() {
    return ConfiguredEncryption.builtInResources(
        BuiltInApis.of(KubernetesRelease.LATEST.defaults()));
  }

  public ValueEncryption values() {
    return values;
  }

  @Override
  public void close() {
    metrics.close();
  }
}
