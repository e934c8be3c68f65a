package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.datadirectory.StagedRestore;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Restores a backup into an empty data directory.
public final class RestoreCommand {
  private RestoreCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Configuration configuration = call.configuration();
    Arguments arguments = call.arguments();
    RevisionBump revisionBump = RevisionBump.of(call);
    boolean includesKeys = arguments.isTrue(IncludeKeysFlag.FLAG);
    Path path = configuration.dataDirectory();
    BackupKeysCheck.CheckedBackup checked =
        BackupKeysCheck.verify(
            arguments.path(BackupCommand.FILE),
            BackupKeyFlag.readKey(arguments),
            includesKeys,
            Optional.of(path.resolve(RecoveryFiles.PKI)),
            configuration);
    VerifiedBackup backup = checked.backup();
    long bump = revisionBump.amountFor(backup.revision());
    ExtensionChoice store = store(configuration, backup);
    List<String> warnings = new ArrayList<>();
    try (PluginRegistry plugins = call.loadPlugins()) {
      // Checked before anything is written, and again once the directory is locked.
      requireNoStore(configuration, path);
      checkKeys(backup, checked.keys(), path, call);
      try (DataDirectory directory =
          DataDirectory.open(path, configuration.sourceOf(Setting.DATA_DIR))) {
        requireNoStore(configuration, path);
        new StagedRestore(directory.path())
            .run(
                store.name(),
                staging -> {
                  warnings.addAll(stageFiles(backup, staging, configuration, store));
                  backup.restore(staging, store, plugins, bump);
                  new ClusterStateFile(staging)
                      .writeRestored(call.clock().instant(), backup.revision(), bump, "");
                });
      } catch (IOException e) {
        throw CommandErrors.failure(path + ": cannot be written: " + FileErrors.reason(e, path), e);
      }
      call.print(
          path
              + ": restored revision "
              + backup.revision()
              + " as "
              + (backup.revision() + bump)
              + ", store "
              + store.name());
      backup.recoveryFiles().ifPresent(files -> printFiles(files, path, call));
      warnings.forEach(call::warn);
      printMissingPki(path, call);
      BackupSettingsCheck.report(backup.recoveryFiles(), call, plugins);
    }
    return ExitStatus.CLEAN;
  }

  /// Writes everything but the store, and returns warnings.
  private static List<String> stageFiles(
      VerifiedBackup backup, Path staging, Configuration configuration, ExtensionChoice store)
      throws IOException, SpiException {
    if (backup.recoveryFiles().isEmpty()) {
      return List.of();
    }
    Path data = configuration.dataDirectory();
    Map<String, String> overrides = new HashMap<>(SettingsRecorder.settings(configuration));
    overrides.put(Setting.STORE.key(), store.name());
    overrides.put(Setting.DATA_DIR.key(), data.toAbsolutePath().toString());
    return new RestoredFiles(backup.recoveryFiles().get(), data)
        .stage(staging, overrides, configuration.allSections(), backup.key().orElseThrow());
  }

  /// Fails if the restored cluster would lack keys. If there are none yet, they may be copied after
  /// the restore: a server never replaces them by itself.
  private static void checkKeys(
      VerifiedBackup backup, BackupKeysCheck.Result keys, Path data, CommandCall call)
      throws SpiException {
    Path pki = data.resolve(RecoveryFiles.PKI);
    if (backup.recoveryFiles().isPresent() || Files.exists(pki)) {
      AllowIncompleteFlag.enforce(
          call,
          backup.file().toString(),
          keys.problems(),
          Files.exists(pki)
              ? "the files in " + pki + " take precedence, so restore into an empty directory"
              : "use another backup");
    } else {
      keys.problems().forEach(call::warn);
    }
    keys.unchecked().forEach(call::warn);
  }

  private static void printMissingPki(Path data, CommandCall call) {
    Path pki = data.resolve(RecoveryFiles.PKI);
    if (!Files.exists(pki)) {
      call.print(
          ("%s: no server starts until you copy the cluster's pki directory to %s; if it is lost,"
                  + " run: binnacle adopt --new-keys --data-dir %s")
              .formatted(data, pki, data));
    }
  }

  private static void printFiles(RecoveryFiles files, Path data, CommandCall call) {
    call.print(data + ": restored the PKI");
    if (files.settings().isPresent()) {
      boolean isMember =
          !files.settings().get().settings().getOrDefault(Setting.NAME.key(), "").isEmpty();
      call.print(
          data
              + ": restored the settings; review them, then run: binnacle "
              + (isMember ? "server" : "dev")
              + " --config "
              + data.resolve(RestoredFiles.CONFIGURATION_FILE));
    }
  }

  static void requireNoStore(Configuration configuration, Path path) throws StartException {
    if (DataDirectory.hasStore(path) && !new StagedRestore(path).isInterrupted()) {
      throw CommandErrors.usage(
          configuration.sourceOf(Setting.DATA_DIR)
              + " "
              + path
              + ": "
              + OfflineStore.directory(path)
              + " already contains a store; specify an empty directory");
    }
  }

  /// The configured store, or else the one in the backup.
  static ExtensionChoice store(Configuration configuration, VerifiedBackup backup) {
    return EnabledExtensions.storage(configuration, backup.header().store());
  }
}
