package io.binnacle.cli.command.data;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.OutputFile;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.backup.RecoveryFileCollector;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.files.FileErrors;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Downloads a backup from a server. The backup is verified during the download and, with a key,
/// encrypted before it is written to disk. The server never sends its keys: an encrypted backup
/// gets them from the data directory, so only users who can read them anyway can back them up.
public final class BackupCommand {
  public static final String FILE = "FILE";

  private static final String STANDARD_OUTPUT = "-";
  private static final String STORE_ONLY = "To back up only the store, set --include-keys=false";

  private BackupCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    String name = arguments.get(FILE);
    Optional<BackupKey> key = BackupKeyFlag.readKey(arguments);
    if (key.isEmpty() && arguments.isGiven(BackupKeyFlag.FLAG)) {
      // An unset shell variable must not cause Secrets to be written in plain text.
      throw SpiException.misconfigured(BackupKeyFlag.FLAG + ": the path is empty");
    }
    Optional<OutputFile> file =
        name.equals(STANDARD_OUTPUT) ? Optional.empty() : Optional.of(outputFile(arguments));
    try (ApiClient client = call.client()) {
      return write(call, client, file, key, recoveryFiles(call, key.isPresent()));
    }
  }

  /// @param file empty for standard output
  private static int write(
      CommandCall call,
      ApiClient client,
      Optional<OutputFile> file,
      Optional<BackupKey> key,
      Optional<RecoveryFiles> files)
      throws SpiException {
    String name = call.arguments().get(FILE);
    try (BackupInput input = openBackup(client)) {
      if (file.isEmpty()) {
        copy(call, client.server(), input, call.out(), key, files);
        return call.out().checkError() ? ExitStatus.FAILURE : ExitStatus.CLEAN;
      }
      file.get()
          .write(out -> copy(call, client.server(), input, out, key, files), call.environment());
      file.get()
          .messages(call.environment())
          .println(
              name
                  + ": revision "
                  + input.revision()
                  + ", store "
                  + input.header().store()
                  + VerifiedBackup.describeContent(key, files));
      return ExitStatus.CLEAN;
    } catch (IOException e) {
      throw e.getCause() instanceof StartException incomplete
          ? incomplete
          : BackupException.of(name, e);
    }
  }

  private static Optional<RecoveryFiles> recoveryFiles(CommandCall call, boolean isEncrypted)
      throws SpiException {
    if (!call.arguments().isTrue(IncludeKeysFlag.FLAG)) {
      return Optional.empty();
    }
    Configuration configuration = call.configuration();
    Path data = localDataDirectory(call);
    if (!isEncrypted) {
      Path generated = new BackupKeySource.Generated(data.resolve(RecoveryFiles.PKI)).file();
      throw SpiException.misconfigured(
          ("%s is required, because only an encrypted backup includes the keys that rebuild the"
                  + " cluster; %s, and keep a copy of the key outside the cluster. %s")
              .formatted(
                  BackupKeyFlag.FLAG,
                  Files.exists(generated)
                      ? "add " + BackupKeyFlag.FLAG + " " + generated
                      : "create a key with \"openssl rand -base64 32\"",
                  STORE_ONLY));
    }
    try {
      RecoveryFileCollector.Result found =
          RecoveryFileCollector.collect(SettingsRecorder.recoveryFiles(configuration, data));
      List<String> skipped =
          found.skipped().stream().map(file -> "cannot include " + file).toList();
      AllowIncompleteFlag.enforce(call, "the backup", skipped, "fix that");
      return Optional.of(found.files());
    } catch (IOException e) {
      throw BackupException.of(data.toString(), e);
    }
  }

  /// Returns the data directory of the selected cluster.
  private static Path localDataDirectory(CommandCall call) throws SpiException {
    return TargetServer.dataDirectory(call.configuration(), call.environment())
        .filter(path -> Files.exists(path.resolve(RestoredFiles.CA)))
        .orElseThrow(
            () ->
                SpiException.misconfigured(
                    "cannot include the keys that rebuild the cluster, because servers never send"
                        + " them; run the command on a server with --data-dir. "
                        + STORE_ONLY));
  }

  /// Writes an unencrypted backup to a regular file, which appears only when it is complete.
  public static void download(ApiClient client, Path file) throws SpiException {
    try (BackupInput input = openBackup(client)) {
      BackupFile.write(
          file,
          out ->
              new BackupCopy(client.server(), input, out, Optional.empty(), Optional.empty())
                  .finish());
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
  }

  /// Returns the file to write, checked before the download begins.
  static OutputFile outputFile(Arguments arguments) throws SpiException {
    Path file = arguments.path(FILE);
    Path folder = file.toAbsolutePath().getParent();
    if (Files.isDirectory(file) || folder == null) {
      throw SpiException.misconfigured(file + ": is a directory; specify a file");
    }
    if (!Files.isDirectory(folder)) {
      throw SpiException.misconfigured(file + ": there is no directory " + folder);
    }
    try {
      return OutputFile.of(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be written: " + FileErrors.reason(e));
    }
  }

  static BackupInput openBackup(ApiClient client) throws SpiException {
    Optional<BackupKey> noKey = Optional.empty(); // Servers send backups that are not encrypted.
    try {
      return new BackupInput(client.stream("/binnacle/backup"), noKey);
    } catch (IOException e) {
      throw BackupException.of(client.server(), e);
    }
  }

  /// A backup whose keys do not fit its objects is left without its end, so nothing accepts it.
  private static void copy(
      CommandCall call,
      String server,
      BackupInput input,
      OutputStream to,
      Optional<BackupKey> key,
      Optional<RecoveryFiles> files)
      throws IOException {
    BackupCopy copy = new BackupCopy(server, input, to, key, files);
    if (files.isPresent()) {
      BackupKeysCheck.Result keys =
          new BackupKeysCheck(files, Optional.empty(), call.configuration()).run(copy);
      copy.copyRest();
      keys.unchecked().forEach(call::warn);
      try {
        AllowIncompleteFlag.enforce(
            call, "the backup", keys.problems(), "restore the server's keys");
      } catch (SpiException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    copy.finish();
  }
}
