package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.takeover.FlagsFile;
import io.binnacle.cli.takeover.ImportedSettings;
import io.binnacle.cli.takeover.KubeadmConfiguration;
import io.binnacle.cli.takeover.OldControlPlane;
import io.binnacle.cli.takeover.OldFiles;
import io.binnacle.cli.takeover.SettingsCheck;
import io.binnacle.cli.takeover.SettingsTranslation;
import io.binnacle.cli.takeover.StaticPods;
import io.binnacle.cluster.migration.ClusterSettings;
import io.binnacle.cluster.migration.ObjectImport;
import io.binnacle.cluster.release.RealNodeVersions;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.files.PemFile;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.encryption.OfflineEncryption;
import io.binnacle.server.options.EncryptionOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.ImportedPki;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What an import knows about the old cluster apart from its objects: its settings, version and
/// keys. The flags of `import` take precedence over the cluster's.
final class ImportedCluster {
  private final CommandCall call;
  private final OldControlPlane old;
  private final OldFiles files;
  private final Optional<ImportedPki> pki;
  private final Optional<Path> encryptionFile;
  private final KubernetesRelease release;

  private ImportedCluster(CommandCall call, OldControlPlane old, Optional<Path> pkiDirectory)
      throws SpiException {
    this.call = call;
    this.old = old;
    this.files = new OldFiles(old, pkiDirectory);
    this.pki =
        pkiDirectory.isPresent()
            ? Optional.of(ImportedPki.read(pkiDirectory.get(), old.hasExternalSigner()))
            : Optional.empty();
    this.encryptionFile = givenEncryptionFile(call).or(() -> old.encryptionFile(files));
    this.release =
        KubernetesSettings.release(call.configuration(), call::warn)
            .or(() -> old.servedVersion().flatMap(KubernetesRelease::find))
            .orElse(KubernetesRelease.DEFAULT);
  }

  static ImportedCluster read(CommandCall call, EtcdSnapshot etcd) throws SpiException {
    Optional<Path> pki = ImportCommand.optionalPath(call.arguments(), ImportCommand.PKI);
    ImportedCluster cluster = new ImportedCluster(call, controlPlane(call, etcd, pki), pki);
    cluster.warn();
    return cluster;
  }

  private static OldControlPlane controlPlane(
      CommandCall call, EtcdSnapshot etcd, Optional<Path> pki) throws SpiException {
    Optional<Path> manifests =
        ImportCommand.optionalPath(call.arguments(), ImportCommand.STATIC_PODS);
    Optional<Path> flags = ImportCommand.optionalPath(call.arguments(), ImportCommand.FLAGS_FILE);
    if (manifests.isPresent() && flags.isPresent()) {
      throw SpiException.misconfigured(
          "specify either " + ImportCommand.STATIC_PODS + " or " + ImportCommand.FLAGS_FILE);
    }
    if (manifests.isPresent()) {
      return StaticPods.read(manifests.get());
    }
    if (flags.isPresent()) {
      return FlagsFile.read(flags.get());
    }
    List<Entry> entries = etcd.entries().stream().filter(ClusterSettings::areIn).toList();
    return KubeadmConfiguration.of(
        convert(
                call,
                entries,
                etcd.revision(),
                KubernetesRelease.DEFAULT,
                givenEncryptionFile(call),
                UnaryOperator.identity())
            .settings(),
        pki);
  }

  private static Optional<Path> givenEncryptionFile(CommandCall call) throws SpiException {
    EncryptionOptions options =
        Setting.ENCRYPTION.read(call.configuration(), /* createsCluster= */ false);
    if (options.encryptsSecrets() || options.keyProvider().isPresent()) {
      // Otherwise Secrets would be stored in plain text against the operator's wish.
      throw SpiException.misconfigured(
          "import supports only --encryption-provider-config for encryption; omit --encrypt-secrets"
              + " and key providers. For a cluster without that file, start the server with them"
              + " afterwards, and run \"secrets reencrypt\"");
    }
    return options.configurationFile();
  }

  private void warn() {
    if (pki.isPresent() && !pki.get().hasClusterCa()) {
      call.warn(
          "--pki has no ca.key, so the cluster has an external CA: the server uses the certificates"
              + " that this CA has issued, and you must renew them");
    }
    old.servedVersion()
        .filter(version -> !version.equals(release.toString()) && hasVersionSetting())
        .ifPresent(
            version ->
                call.warn(
                    "the import changes the cluster from Kubernetes "
                        + version
                        + " to "
                        + release));
    if (!RealNodeVersions.includes(release)) {
      call.warn(
          "real nodes are supported from Kubernetes %s on, and the cluster has %s; upgrade it before the import"
              .formatted(RealNodeVersions.OLDEST, release));
    }
  }

  private boolean hasVersionSetting() {
    return call.configuration().isSet(Setting.KUBERNETES_VERSION);
  }

  /// Fails if the cluster would get another version, CA or token issuer that no flag asks for.
  void requireSameCluster(ClusterSettings stored) throws SpiException {
    if (!hasVersionSetting() && !old.servedVersion().equals(Optional.of(release.toString()))) {
      throw SpiException.misconfigured(
          old.servedVersion()
              .map(
                  version ->
                      "the cluster has Kubernetes %s, which this release does not serve; change its version first, or pass --kubernetes-version to change it with the import"
                          .formatted(version))
              .orElse("the cluster's Kubernetes version is unknown; pass --kubernetes-version"));
    }
    if (call.arguments().isTrue(ImportCommand.NEW_KEYS)) {
      return;
    }
    Path ca = call.arguments().path(ImportCommand.PKI).resolve("ca.crt");
    List<String> published = CaHash.ofAll(stored.publishedCas());
    if (!published.isEmpty()
        && Collections.disjoint(published, CaHash.ofAll(PemFile.read(ca).certificates()))) {
      throw SpiException.misconfigured(
          ca
              + ": is not the CA of the cluster in the snapshot; specify that cluster's --pki, or"
              + " pass --new-keys to replace its CA");
    }
    boolean hasFlagsFile = call.arguments().isGiven(ImportCommand.FLAGS_FILE);
    boolean knowsIssuer =
        old.isExact() || (hasFlagsFile ? old.hasIssuer() : !stored.kubeadm().isEmpty());
    if (!knowsIssuer && !call.configuration().isSet(Setting.SERVICE_ACCOUNTS.issuer)) {
      throw SpiException.misconfigured(
          hasFlagsFile
              ? old.source()
                  + ": kube-apiserver has no --service-account-issuer, and existing tokens work only with the cluster's issuer; add that flag to the file, or pass it to the import"
              : "the snapshot has no settings, and existing tokens work only with the cluster's service"
                  + " account issuer; pass --static-pods, --flags-file or --service-account-issuer");
    }
  }

  Optional<ImportedPki> pki() {
    return pki;
  }

  KubernetesRelease release() {
    return release;
  }

  ObjectImport.Result convert(EtcdSnapshot etcd, UnaryOperator<Bytes> offload) throws SpiException {
    return convert(call, etcd.entries(), etcd.revision(), release, encryptionFile, offload);
  }

  private static ObjectImport.Result convert(
      CommandCall call,
      List<Entry> entries,
      long revision,
      KubernetesRelease release,
      Optional<Path> encryptionFile,
      UnaryOperator<Bytes> offload)
      throws SpiException {
    try (OfflineEncryption encryption = OfflineEncryption.open(encryptionFile, call.clock())) {
      return ObjectImport.convert(
          entries, revision, release, encryption.values(), call.clock(), call.random(), offload);
    }
  }

  /// Returns the translated settings, with those that `import` itself has been given.
  ImportedSettings settings(String store) throws SpiException {
    Configuration given = call.configuration();
    Map<String, String> recorded = SettingsRecorder.settings(given);
    Map<Setting<?>, String> own = new HashMap<>();
    for (Setting<?> setting : Setting.values()) {
      if (recorded.containsKey(setting.key()) && given.isChosen(setting)) {
        own.put(setting, recorded.get(setting.key()));
      }
    }
    own.put(Setting.DATA_DIR, dataDirectory().toString());
    own.put(Setting.STORE, store);
    ImportedSettings settings = SettingsTranslation.translate(old, files, pki, own);
    return given.sections(ExtensionPoint.STORAGE).isEmpty()
        ? settings
        : settings.with(ExtensionPoint.STORAGE.key(), given.sections(ExtensionPoint.STORAGE));
  }

  /// Returns the errors with which a server would not start.
  List<String> check(ImportedSettings settings, Path file, PluginRegistry plugins) {
    // The file has no version, so that it stays valid after an upgrade.
    return SettingsCheck.run(
        file.toString(),
        settings.content().with(Setting.KUBERNETES_VERSION.key(), Value.of(release.toString())),
        plugins);
  }

  /// Refers to the copies in the data directory, which do not exist yet during [#check].
  ImportedSettings withImportedFiles(ImportedSettings settings) {
    String key = Setting.AUTHENTICATION.proxyClientCaFile.key();
    return settings
        .content()
        .text(key)
        .map(Path::of)
        .flatMap(file -> pki.flatMap(keys -> keys.copyOfFrontProxyCa(file)))
        .map(
            name ->
                settings.with(
                    key,
                    Value.of(dataDirectory().resolve(ImportTarget.PKI).resolve(name).toString())))
        .orElse(settings);
  }

  private Path dataDirectory() {
    return call.configuration().dataDirectory().toAbsolutePath().normalize();
  }
}
