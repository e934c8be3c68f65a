package io.binnacle.settings.server;

import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.KeyProblem;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.files.TextFile;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CertificateAndKey;
import io.binnacle.x509.PemBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Finds the keys and files of a backup that a server could not start with. Works in memory, and
/// contacts no other system.
public final class RecoveryFileCheck {
  private static final Set<Setting<?>> PEM_FILES =
      Set.of(
          Setting.TLS.certFile,
          Setting.TLS.privateKeyFile,
          Setting.AUTHENTICATION.clientCaFile,
          Setting.AUTHENTICATION.proxyClientCaFile,
          Setting.AUTHENTICATION.oidcCaFile,
          Setting.SERVICE_ACCOUNTS.signingKeyFile,
          Setting.SERVICE_ACCOUNTS.keyFile,
          Setting.KUBELETS.certificateAuthority,
          Setting.KUBELETS.clientCertificate,
          Setting.KUBELETS.clientKey);

  private static final Set<Setting<?>> YAML_FILES =
      Set.of(
          Setting.AUTHENTICATION.configFile,
          Setting.AUTHENTICATION.webhookConfigFile,
          Setting.AUTHORIZATION.configFile,
          Setting.AUTHORIZATION.webhookConfigFile,
          Setting.AUDIT.policyFile,
          Setting.AUDIT.webhookConfigFile,
          Setting.ENCRYPTION.providerConfig);

  private static final Map<Setting<?>, Setting<?>> KEYS_OF_CERTIFICATES =
      Map.of(
          Setting.TLS.certFile, Setting.TLS.privateKeyFile,
          Setting.KUBELETS.clientCertificate, Setting.KUBELETS.clientKey);

  private final RecoveryFiles backup;
  private final Map<String, String> paths;

  private RecoveryFileCheck(RecoveryFiles backup) {
    this.backup = backup;
    this.paths = backup.settings().map(RecordedSettings::files).orElse(Map.of());
  }

  /// Checks the files of a backup that is about to be written. Its data directory also tells which
  /// files are missing.
  static List<String> atBackup(RecoveryFiles backup, Path data) {
    RecoveryFileCheck check = new RecoveryFileCheck(backup);
    KeyFiles keys = KeyFiles.of(data.resolve(RecoveryFiles.PKI), name -> pkiFile(backup, name));
    KeyDirectory directory =
        new KeyDirectory(data, check.hasOwnEncryptionKeys() ? Set.of(SharedKey.SECRETS) : Set.of());
    List<String> problems = check.problems(keys.problems(directory.expected(keys)));
    // A pipe, such as /dev/fd/63, exists only in the server's process.
    check.paths.values().stream()
        .filter(path -> !path.startsWith("/dev/") && !path.startsWith("/proc/"))
        .filter(path -> Files.notExists(Path.of(path)))
        .forEach(path -> problems.add(path + ": is missing"));
    return problems;
  }

  /// Checks the files of a backup that has been read.
  ///
  /// @param pki returns a file by its name in `DATA/pki`, as a restored server would have it
  public static List<String> of(RecoveryFiles backup, Function<String, Optional<Bytes>> pki) {
    KeyFiles keys = KeyFiles.of(Path.of(RecoveryFiles.PKI), pki);
    Set<SharedKey> expected = keys.present();
    expected.addAll(SharedKey.ESSENTIAL);
    return new RecoveryFileCheck(backup).problems(keys.problems(expected));
  }

  private static Optional<Bytes> pkiFile(RecoveryFiles backup, String name) {
    return Optional.ofNullable(backup.files().get(RecoveryFiles.PKI + "/" + name));
  }

  private List<String> problems(List<KeyProblem> ofKeys) {
    List<String> problems = new ArrayList<>(ofKeys.stream().map(KeyProblem::message).toList());
    for (Setting<?> setting : Setting.values()) {
      for (String name : savedFiles(setting)) {
        try {
          check(setting, name);
        } catch (SpiException e) {
          problems.add(String.valueOf(e.getMessage()));
        }
      }
    }
    return problems;
  }

  private List<String> savedFiles(Setting<?> setting) {
    Pattern names = Pattern.compile(RecoveryFiles.CONFIGURATION + "/" + setting.key() + "(-\\d+)?");
    return paths.keySet().stream()
        .filter(names.asMatchPredicate())
        .filter(backup.files()::containsKey)
        .toList();
  }

  private void check(Setting<?> setting, String name) throws SpiException {
    if (PEM_FILES.contains(setting)) {
      pem(name).publicKeys();
    }
    for (String key :
        Optional.ofNullable(KEYS_OF_CERTIFICATES.get(setting))
            .map(this::savedFiles)
            .orElse(List.of())) {
      if (!new CertificateAndKey(pem(name).certificates().getFirst(), pem(key).privateKey())
          .keyMatches()) {
        throw SpiException.misconfigured(
            path(key) + ": the private key does not match " + path(name));
      }
    }
    if (YAML_FILES.contains(setting) && ObjectFile.parse(path(name), content(name)).isEmpty()) {
      throw SpiException.misconfigured(path(name) + ": is empty");
    }
    if (setting == Setting.ENCRYPTION.providerConfig) {
      ObjectValue parsed = ObjectFile.parse(path(name), content(name));
      try {
        EncryptionConfiguration.of(parsed, keyProvider());
      } catch (SpiException e) {
        throw SpiException.misconfigured(path(name) + ": " + e.getMessage());
      }
    }
  }

  private boolean hasOwnEncryptionKeys() {
    return !savedFiles(Setting.ENCRYPTION.providerConfig).isEmpty() || keyProvider().isPresent();
  }

  private Optional<String> keyProvider() {
    String prefix = ExtensionPoint.ENCRYPTION.key() + ".";
    return backup.settings().stream()
        .flatMap(settings -> settings.sections().stream())
        .filter(section -> section.startsWith(prefix))
        .map(section -> section.substring(prefix.length()))
        .findFirst();
  }

  private PemBundle pem(String name) throws SpiException {
    return PemBundle.parse(path(name), TextFile.decodeLeniently(content(name)));
  }

  private byte[] content(String name) {
    return Objects.requireNonNull(backup.files().get(name)).unsafeArray();
  }

  private String path(String name) {
    return paths.getOrDefault(name, name);
  }
}
