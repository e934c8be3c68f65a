package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.datadirectory.StagedRestore;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies a backup, or the store of a data directory that no server uses.
public final class VerifyCommand {
  public static final String SUBJECT = "FILE|DIR";

  public static final Parameter PKI =
      Parameter.flag("--pki", "DIR", "Saved pki directory to check against the backup.");

  private static final String STAND_IN = "h2";

  private VerifyCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Path subject = call.arguments().path(SUBJECT);
    Optional<Path> pki = pki(call.arguments());
    try (PluginRegistry plugins = call.loadPlugins()) {
      if (Files.isDirectory(subject)) {
        if (pki.isPresent()) {
          throw SpiException.misconfigured(PKI.name() + ": applies only to a backup file");
        }
        String summary = verifyDirectory(subject, call.configuration(), plugins);
        call.print(subject + ": good: " + summary);
        return ExitStatus.CLEAN;
      }
      BackupKeysCheck.CheckedBackup checked =
          BackupKeysCheck.verify(
              subject,
              BackupKeyFlag.readKey(call.arguments()),
              /* includesKeys= */ true,
              pki,
              call.configuration());
      VerifiedBackup backup = checked.backup();
      BackupKeysCheck.Result keys = checked.keys();
      String summary = verifyBackup(backup, call.configuration(), plugins);
      List<String> problems = new ArrayList<>(keys.problems());
      backup.recoveryFiles().map(BackupSettingsCheck::skippedFiles).ifPresent(problems::addAll);
      AllowIncompleteFlag.enforce(
          call,
          subject + ": the objects are intact, but the backup",
          problems,
          "use another backup, or specify your copies of the keys with --pki and"
              + " --encryption-provider-config");
      call.print(subject + (problems.isEmpty() ? ": good: " : ": incomplete: ") + summary);
      keys.unchecked().forEach(call::warn);
      BackupSettingsCheck.report(backup.recoveryFiles(), call, plugins);
      return keys.unchecked().isEmpty() || call.arguments().isTrue(AllowIncompleteFlag.FLAG)
          ? ExitStatus.CLEAN
          : ExitStatus.UNCHECKED;
    }
  }

  private static Optional<Path> pki(Arguments arguments) throws SpiException {
    if (arguments.get(PKI.name()).isEmpty()) {
      return Optional.empty();
    }
    Path directory = arguments.path(PKI.name());
    if (!Files.isDirectory(directory)) {
      throw SpiException.misconfigured(PKI.name() + " " + directory + ": is not a directory");
    }
    return Optional.of(directory);
  }

  private static String verifyDirectory(
      Path path, Configuration configuration, PluginRegistry plugins) throws SpiException {
    new StagedRestore(path).requireNotInterrupted();
    if (!DataDirectory.hasStore(path)) {
      throw CommandErrors.usage(path + ": there is no store in " + OfflineStore.directory(path));
    }
    List<String> damages;
    ExtensionChoice choice;
    try (DataDirectory directory = lock(path)) {
      String storeName = DataDirectory.storeIn(path, configuration.text(Setting.STORE));
      choice = EnabledExtensions.storage(configuration, storeName);
      directory.requireStore(choice.name(), configuration.sourceOf(Setting.STORE));
      try (OfflineStore store = OfflineStore.of(directory.path(), choice, plugins)) {
        damages = store.verify();
      }
    } catch (StartException e) {
      throw e;
    } catch (SpiException e) {
      throw new StartException(e.kind(), path + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(path + ": cannot release the lock", e);
    }
    if (!damages.isEmpty()) {
      throw new StartException(
          ErrorKind.CORRUPT, path + ": damaged: " + String.join("; ", damages));
    }
    return "store " + choice.name();
  }

  private static DataDirectory lock(Path path) throws StartException {
    try {
      return DataDirectory.open(path, "verify");
    } catch (StartException e) {
      if (e.kind() != ErrorKind.UNAVAILABLE || !DataDirectory.isLocked(path)) {
        throw e;
      }
      throw new StartException(
          e.kind(),
          e.getMessage()
              + "; to check a running server, run \"binnacle scrub --data-dir "
              + path
              + "\"",
          e);
    }
  }

  /// Restores the backup into a temporary store, since only that shows that it is usable.
  private static String verifyBackup(
      VerifiedBackup backup, Configuration configuration, PluginRegistry plugins)
      throws SpiException {
    ExtensionChoice choice = RestoreCommand.store(configuration, backup);
    StorageStatus status;
    try {
      Path temporary = Files.createTempDirectory("binnacle-verify-");
      boolean ephemeral = true;
      try (DataDirectory directory = DataDirectory.open(temporary, ephemeral, "verify")) {
        ExtensionChoice local = restoreLocally(backup, directory.path(), choice, plugins);
        try (OfflineStore store = OfflineStore.of(directory.path(), local, plugins)) {
          status = store.loadStatus();
        }
      }
    } catch (IOException e) {
      throw CommandErrors.fileFailure(backup.file() + ": cannot be restored temporarily", e);
    }
    return "revision "
        + backup.revision()
        + ", "
        + status.keys()
        + " keys, store "
        + choice.name()
        + ", made "
        + backup.header().created()
        + VerifiedBackup.describeContent(backup.key(), backup.recoveryFiles());
  }

  /// Restores a backup without touching an external database, which is either in use or must stay
  /// empty for the real restore. A built-in store stands in for it, and for a store that is not set
  /// up on this machine.
  ///
  /// @return the store that has the data
  private static ExtensionChoice restoreLocally(
      VerifiedBackup backup, Path directory, ExtensionChoice choice, PluginRegistry plugins)
      throws SpiException {
    long revisionBump = 0;
    Optional<String> obstacle = whyNotLocal(backup, directory, choice, plugins);
    if (obstacle.isEmpty()) {
      backup.restore(directory, choice, plugins, revisionBump);
      return choice;
    }
    ExtensionChoice standIn = ExtensionChoice.of(ExtensionPoint.STORAGE, STAND_IN, "verify");
    try {
      backup.restore(directory, standIn, plugins, revisionBump);
      return standIn;
    } catch (StartException e) {
      throw new StartException(
          e.kind(),
          e.getMessage() + "; verify cannot use the store " + choice.name() + ": " + obstacle.get(),
          e);
    }
  }

  private static Optional<String> whyNotLocal(
      VerifiedBackup backup, Path directory, ExtensionChoice choice, PluginRegistry plugins)
      throws SpiException {
    try (OfflineStore store = OfflineStore.of(directory, choice, plugins)) {
      return store.isShared() ? Optional.of("it is external") : Optional.empty();
    } catch (SpiException e) {
      if (!choice.name().equals(backup.header().store())) {
        throw e;
      }
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
