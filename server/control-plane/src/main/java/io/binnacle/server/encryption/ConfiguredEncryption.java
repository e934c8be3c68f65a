package io.binnacle.server.encryption;

import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.keys.EncryptedResources;
import io.binnacle.cluster.rotation.DerivedKey;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.encryption.EncryptionFactory;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.encryption.StorageResources;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.options.EncryptionOptions;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.encryption.KeyManagement;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The encryption of stored objects by an `EncryptionConfiguration` file. Confined to the thread
/// that loads the file.
public final class ConfiguredEncryption {
  private final Path file;
  private final Optional<Path> generated;
  private final Optional<String> keyProvider;
  private final EncryptionFactory factory;
  private final ConfigurationMetrics metrics;
  private Optional<Encryption> loaded = Optional.empty();

  /// @param generated the file of `--encrypt-secrets`, if `file` is another one; need not exist
  private ConfiguredEncryption(
      Path file,
      Optional<Path> generated,
      Optional<String> keyProvider,
      EncryptionFactory factory,
      ConfigurationMetrics metrics) {
    this.file = file;
    this.generated = generated;
    this.keyProvider = keyProvider;
    this.factory = factory;
    this.metrics = metrics;
  }

  /// Starts the key provider of a server and the checks of its key services, and loads its
  /// encryption as [#open] does.
  public static Supplier<Encryption> start(
      ServerOptions options, ServerRuntime runtime, Extensions extensions) throws SpiException {
    if (options.isStoreOnly()) {
      Encryption none = Encryption.none(new StorageResources(Map.of()));
      return () -> none;
    }
    Optional<ExtensionChoice> choice = options.encryption().keyProvider();
    Optional<KeyManagement> keyProvider =
        choice.isPresent()
            ? Optional.of(extensions.start(ExtensionPoint.ENCRYPTION, choice.get()))
            : Optional.empty();
    EncryptionMetrics metrics = runtime.featureMetrics().encryption();
    EncryptionFactory factory =
        new EncryptionFactory(
            builtInResources(options.kubernetes()),
            metrics,
            metrics.registerEnvelopes(runtime.names().serverId(), runtime.clock()),
            runtime.random(),
            provider ->
                choice.isPresent() && provider.isKeyProvider(choice.get().name())
                    ? new ExtensionKeyService(keyProvider.orElseThrow())
                    : new GrpcKeyService(provider, metrics));
    Supplier<Encryption> encryption =
        open(options, factory, runtime.fileWatcher(), runtime.configurationMetrics("encryption"));
    if (keyProvider.isPresent()
        || options.encryption().configurationFile().isPresent()
        || Files.exists(options.pkiDirectory().resolve(SecretsKeyFile.NAME))) {
      runtime.background().start("key-services", new KeyServiceChecks(encryption)::run);
    }
    return encryption;
  }

  /// Loads the file that the options name, or the one that `--encrypt-secrets` has made here or on
  /// the server through which this one joined. Where the options name no file, the key provider of
  /// a plugin encrypts Secrets, and that other file only decrypts them.
  ///
  /// @return a supplier of the current encryption, which changes with the file
  /// @throws SpiException naming the file and what is wrong, in kube-apiserver's words
  static Supplier<Encryption> open(
      ServerOptions options,
      EncryptionFactory factory,
      FileWatcher files,
      ConfigurationMetrics metrics)
      throws SpiException {
    EncryptionOptions encryption = options.encryption();
    Optional<String> keyProvider = encryption.keyProvider().map(ExtensionChoice::name);
    Path directory = options.pkiDirectory();
    if (encryption.encryptsSecrets()) {
      DerivedKey.SECRETS.requireAvailable(directory);
      SecretsKeyFile.create(directory);
    }
    Path own = directory.resolve(SecretsKeyFile.NAME);
    if (encryption.configurationFile().isEmpty() && keyProvider.isPresent()) {
      Optional<EncryptionConfiguration> earlier =
          Files.exists(own) ? Optional.of(read(own, Optional.empty())) : Optional.empty();
      Encryption secrets =
          factory.create(EncryptionConfiguration.ofSecrets(keyProvider.get(), earlier));
      return () -> secrets;
    }
    if (encryption.configurationFile().isEmpty() && !Files.exists(own)) {
      Encryption none = Encryption.none(builtInResources(options.kubernetes()));
      return () -> none;
    }
    ConfiguredEncryption configured =
        new ConfiguredEncryption(
            encryption.configurationFile().orElse(own),
            encryption.configurationFile().map(_ -> own),
            keyProvider,
            factory,
            metrics);
    if (encryption.configurationFile().isEmpty() || encryption.automaticReload()) {
      return files.watch(List.of(configured.file), configured::load);
    }
    Encryption unchanging = configured.load();
    return () -> unchanging;
  }

  /// Checks the file that the options name, without asking its key services.
  ///
  /// @throws SpiException naming the file and what is wrong
  public static void check(EncryptionOptions options) throws SpiException {
    if (options.configurationFile().isPresent()) {
      read(options.configurationFile().get(), options.keyProvider().map(ExtensionChoice::name));
    }
  }

  static EncryptionConfiguration read(Path file, Optional<String> keyProvider) throws SpiException {
    return ObjectFile.read(
        file,
        content -> {
          EncryptionConfiguration configuration = EncryptionConfiguration.of(content, keyProvider);
          requireUse(keyProvider, configuration);
          return configuration;
        });
  }

  /// Whoever configures a key provider expects it to encrypt something.
  private static void requireUse(
      Optional<String> keyProvider, EncryptionConfiguration configuration) throws SpiException {
    if (keyProvider.isPresent() && !configuration.usesKeyProvider(keyProvider.get())) {
      throw SpiException.misconfigured(
          "the key provider is not used; add the provider kms: {apiVersion: v2, name: "
              + keyProvider.get()
              + "}, or remove its section from the configuration");
    }
  }

  /// The keys of built-in resources in the store, which are the same in all Kubernetes versions.
  static StorageResources builtInResources(KubernetesApi api) {
    Map<String, String> names = new HashMap<>();
    for (ResourceDefinition resource : api.completeCatalog().all()) {
      // Events have two groups; the core one comes first, and its name counts.
      if (resource.isStored()) {
        names.putIfAbsent(resource.storagePath(), resource.address().qualifiedResource());
      }
    }
    return new StorageResources(names);
  }

  private Encryption load() throws SpiException {
    return ObjectFile.load(file, metrics, /* isReload= */ loaded.isPresent(), this::create);
  }

  private Encryption create(ObjectValue content) throws SpiException {
    EncryptionConfiguration configuration = EncryptionConfiguration.of(content, keyProvider);
    boolean isReload = loaded.isPresent();
    if (!isReload) {
      requireUse(keyProvider, configuration);
    }
    if (generated.filter(Files::exists).isPresent()) {
      configuration = configuration.withGeneratedKeys(read(generated.get(), Optional.empty()));
    }
    Encryption encryption = factory.create(configuration, () -> stillHas(content));
    List<String> dropped =
        encryption
            .rules()
            .withoutKeys(loaded.map(old -> old.rules().encrypted()).orElse(List.of()));
    if (!dropped.isEmpty()) {
      throw SpiException.misconfigured(
          "has no key for %s, which the server encrypts; %s"
              .formatted(String.join(", ", dropped), EncryptedResources.HOW_TO_DISABLE));
    }
    if (isReload && encryption.keyServiceProblem().isPresent()) {
      throw SpiException.misconfigured(encryption.keyServiceProblem().get());
    }
    loaded = Optional.of(encryption);
    return encryption;
  }

  /// Any thread may call this.
  private boolean stillHas(ObjectValue content) {
    try {
      // A pipe cannot be read again, and nobody can edit it.
      return !Files.isRegularFile(file) || ObjectFile.read(file, content::equals);
    } catch (SpiException unusable) {
      return false;
    }
  }
}
