package io.binnacle.cli.command.cluster;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.datadirectory.StagedRestore;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.FileChecks;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyProblem;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks a data directory without the help of its server.
final class DirectoryChecks {
  private final Configuration configuration;
  private final CommandCall call;
  private final Path data;

  DirectoryChecks(CommandCall call) {
    this.call = call;
    this.configuration = call.configuration();
    this.data = configuration.dataDirectory();
  }

  static boolean hasData(Path data) throws StartException {
    return DataDirectory.hasStore(data) || new StagedRestore(data).isInterrupted();
  }

  /// Runs all checks. The directory is locked while its store is verified.
  List<Finding> ofStoppedServer() throws SpiException {
    // Before the store is opened, which may fail for a reason that these show.
    List<Finding> findings = new ArrayList<>(ofFiles());
    if (new StagedRestore(data).isInterrupted()) {
      findings.add(
          Check.STORE.critical(
              "a restore or import has not finished, so there is no usable store",
              "run that command again"));
    } else {
      // Verification would take a removal for damage.
      Optional<Finding> rejection = rejection();
      findings.addAll(rejection.isPresent() ? List.of(rejection.get()) : ofStore());
    }
    List<KeyProblem> keys =
        new KeyDirectory(data, Set.of(SharedKey.SECRETS, SharedKey.BACKUP))
            .problems(/* hasStore= */ true);
    if (!keys.isEmpty()) {
      findings.add(Check.KEYS.critical(KeyProblem.messages(keys), KeyProblem.remedy(keys)));
    }
    return findings;
  }

  /// Runs the checks that need no lock.
  List<Finding> ofFiles() {
    List<Path> certificates =
        Stream.of(
                Setting.TLS.certFile,
                Setting.AUTHENTICATION.clientCaFile,
                Setting.KUBELETS.certificateAuthority,
                Setting.KUBELETS.clientCertificate)
            .flatMap(setting -> configuration.path(setting).stream())
            .toList();
    List<Finding> findings =
        new ArrayList<>(FileChecks.of(data, certificates, call.clock().instant()));
    configuration.path(Setting.BACKUP_DIR).flatMap(this::backups).ifPresent(findings::add);
    return findings;
  }

  private List<Finding> ofStore() throws SpiException {
    try (PluginRegistry plugins = call.loadPlugins();
        StoppedStore stopped = StoppedStore.open(configuration, plugins);
        OfflineStore store = OfflineStore.of(data, stopped.store(), plugins)) {
      return store.verify().stream().map(DirectoryChecks::damage).toList();
    } catch (StorageException e) {
      if (e.kind() == ErrorKind.CORRUPT) {
        return List.of(damage(String.valueOf(e.getMessage())));
      }
      return List.of(
          Check.STORE.finding(
              e.reason() == StorageException.Code.UNSUPPORTED ? Severity.INFO : Severity.WARNING,
              "the store was not verified: " + e.getMessage(),
              "start the server, and run the command again"));
    }
  }

  /// The Raft store leaves these files in an intact directory that must not be used again.
  private Optional<Finding> rejection() {
    Path store = OfflineStore.directory(data);
    String remedy = "to use this server, empty the data directory and join again";
    if (Files.exists(store.resolve("removed"))) {
      return Optional.of(
          Check.MEMBER.critical(
              "this member was removed from its cluster, so it cannot start", remedy));
    }
    return Files.exists(store.resolve("duplicate"))
        ? Optional.of(
            Check.MEMBER.critical(
                "the cluster rejected this directory as a copy of a member's, so it cannot start",
                remedy))
        : Optional.empty();
  }

  private static Finding damage(String what) {
    return Check.STORE.critical("the store is damaged: " + what, FileChecks.DAMAGE_REMEDY);
  }

  private Optional<Finding> backups(Path directory) {
    String remedy = "check --backup-dir; in a cluster, only the leader writes backups";
    try {
      List<Instant> times = new ArrayList<>();
      for (Path file : DurableDirectory.list(directory)) {
        if (file.toString().endsWith(".backup")) {
          times.add(Files.getLastModifiedTime(file).toInstant());
        }
      }
      return times.isEmpty()
          ? Optional.of(Check.BACKUP.warning("there is no backup in " + directory, remedy))
          : FileChecks.backupAge(
              Collections.max(times),
              configuration.duration(Setting.BACKUP_INTERVAL),
              call.clock().instant());
    } catch (IOException e) {
      return Optional.of(
          Check.BACKUP.warning("cannot read " + directory + ": " + FileErrors.reason(e), remedy));
    }
  }
}
