package io.binnacle.cli.command.data;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.server.encryption.OfflineEncryption;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.RecoveryFileCheck;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tls.CaHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the keys that a cluster would lack after a restore. Contacts no other system, and keeps
/// the backup's keys in memory. Confined to one thread.
final class BackupKeysCheck {
  private static final String PKI = RecoveryFiles.PKI + "/";

  private final Optional<RecoveryFiles> files;
  private final Optional<RecordedSettings> recorded;
  private final Optional<Path> pki;
  private final Configuration configuration;
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<String> unchecked = new ArrayList<>();

  /// @param problems why the restored cluster would not start, or would lose credentials or objects
  /// @param unchecked what cannot be checked here
  record Result(List<String> problems, List<String> unchecked) {}

  /// @param files those of the backup
  /// @param pki a directory whose files take precedence over them
  BackupKeysCheck(Optional<RecoveryFiles> files, Optional<Path> pki, Configuration configuration) {
    this.files = files;
    this.recorded = files.flatMap(RecoveryFiles::settings);
    this.pki = pki;
    this.configuration = configuration;
  }

  record CheckedBackup(VerifiedBackup backup, Result keys) {}

  /// Verifies a backup file and checks its keys, in one pass.
  ///
  /// @param includesKeys whether the backup's own keys count, and are part of the result
  static CheckedBackup verify(
      Path file,
      Optional<BackupKey> key,
      boolean includesKeys,
      Optional<Path> pki,
      Configuration configuration)
      throws BackupException {
    try (BackupInput in = BackupFile.open(file, key)) {
      Optional<RecoveryFiles> files = in.recoveryFiles().filter(_ -> includesKeys);
      Result keys = new BackupKeysCheck(files, pki, configuration).run(in);
      in.verifyRest();
      return new CheckedBackup(
          new VerifiedBackup(file, key, in.header(), in.revision(), files), keys);
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
  }

  /// Reads the objects of the snapshot, if it has the usual format. The caller verifies the rest.
  Result run(InputStream snapshot) {
    try (OfflineEncryption encryption = openEncryption()) {
      Optional<SnapshotNeeds> needs = SnapshotNeeds.read(snapshot, encryption.values());
      checkPki(needs.map(SnapshotNeeds::caHashes).orElse(List.of()));
      needs.ifPresentOrElse(
          found -> found.undecryptable().forEach(this::reportKey),
          () -> unchecked.add("cannot check this store's format for encrypted objects"));
    }
    return new Result(List.copyOf(problems), List.copyOf(unchecked));
  }

  private void checkPki(List<String> expectedHashes) {
    String expected =
        expectedHashes.isEmpty() ? "" : " (CA " + String.join(", ", expectedHashes) + ")";
    Optional<Bytes> ca = pkiFile("ca.crt");
    if (ca.isEmpty()) {
      problems.add("missing: the cluster's pki directory" + expected);
      return;
    }
    if (!expectedHashes.isEmpty()
        && Collections.disjoint(expectedHashes, CaHash.ofAll(ca.get().utf8()))) {
      problems.add(
          "missing: the CA that the cluster had"
              + expected
              + "; pki/ca.crt is from another cluster, or from before or after a CA rotation");
    }
    problems.addAll(
        RecoveryFileCheck.of(
            files.orElseGet(() -> new RecoveryFiles(Map.of(), Optional.empty())), this::pkiFile));
  }

  private void reportKey(SnapshotNeeds.Key key, long count) {
    String objects = count + (count == 1 ? " encrypted object" : " encrypted objects");
    if (key.isInKms() && (keyProvider().isPresent() || hasProviderConfig())) {
      unchecked.add("cannot check " + key.description() + ", which " + objects + " need");
    } else {
      problems.add("missing: " + key.description() + "; the server needs it to read " + objects);
    }
  }

  /// Returns the encryption that the restored server would have, without its KMS providers.
  private OfflineEncryption openEncryption() {
    try {
      return OfflineEncryption.ofLocalKeys(
          providerConfig(), pkiFile(SecretsKeyFile.NAME), keyProvider(), Clock.systemUTC());
    } catch (SpiException e) {
      problems.add("cannot use the EncryptionConfiguration: " + e.getMessage());
      return OfflineEncryption.none();
    }
  }

  private boolean hasProviderConfig() {
    Setting<Path> setting = Setting.ENCRYPTION.providerConfig;
    return configuration.isSet(setting)
        || recorded
            .filter(found -> !found.settings().getOrDefault(setting.key(), "").isEmpty())
            .isPresent();
  }

  private Optional<Bytes> providerConfig() throws SpiException {
    Setting<Path> setting = Setting.ENCRYPTION.providerConfig;
    Optional<Path> specified = configuration.path(setting);
    Optional<Bytes> saved =
        recorded
            .map(found -> found.settings().get(setting.key()))
            .flatMap(path -> files.orElseThrow().contentOf(setting.key(), path));
    // The configuration file of this machine must not hide what the backup lacks.
    return specified.isPresent() && (saved.isEmpty() || configuration.isFlag(setting))
        ? Optional.of(Bytes.wrap(ObjectFile.readBytes(specified.get())))
        : saved;
  }

  private Optional<String> keyProvider() {
    return OfflineEncryption.keyProviderAmong(
        Stream.concat(
            SettingsRecorder.sections(configuration).stream(),
            recorded.stream().flatMap(found -> found.sections().stream())));
  }

  private Optional<Bytes> pkiFile(String name) {
    Optional<Path> file = pki.map(directory -> directory.resolve(name)).filter(Files::exists);
    if (file.isEmpty()) {
      return files.map(saved -> saved.files().get(PKI + name));
    }
    try {
      return Optional.of(Bytes.wrap(ObjectFile.readBytes(file.get())));
    } catch (SpiException e) {
      problems.add(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }
}
