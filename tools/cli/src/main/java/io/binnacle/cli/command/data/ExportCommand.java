package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.OutputFile;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.migration.ObjectExport;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotExport;
import io.binnacle.etcd.snapshot.SnapshotWriter;
import io.binnacle.etcd.snapshot.StoreState;
import io.binnacle.mvcc.Backup;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes a snapshot for etcd, by converting a backup: a file, or one that a server makes now.
public final class ExportCommand {
  public static final Parameter BACKUP =
      Parameter.flag("--backup", "FILE", "Convert this backup instead of connecting to a server.");

  private ExportCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    if (arguments.get(BackupCommand.FILE).equals("-")) {
      throw SpiException.misconfigured(
          "-: cannot write a snapshot to standard output; specify a file");
    }
    boolean convertsFile = arguments.isGiven(BACKUP.name());
    if (!convertsFile && arguments.isGiven(BackupKeyFlag.FLAG)) {
      throw SpiException.misconfigured(
          "--key-file: only decrypts --backup; snapshots are not encrypted");
    }
    Path file = arguments.path(BackupCommand.FILE);
    OutputFile output = BackupCommand.outputFile(arguments);
    try (ValueSpool values = new ValueSpool(output.temporaryDirectory())) {
      Backup backup = convertsFile ? readFile(arguments, file, values) : download(call, values);
      export(backup, file, output, call);
    } catch (UncheckedIOException e) {
      throw CommandErrors.failure(String.valueOf(e.getMessage()), e);
    }
    return ExitStatus.CLEAN;
  }

  private static void export(Backup backup, Path file, OutputFile output, CommandCall call)
      throws SpiException {
    CommandEnvironment environment = call.environment();
    List<String> warnings = new ArrayList<>();
    Optional<KubernetesRelease> release =
        VersionRecord.findIn(backup.entries()).flatMap(KubernetesRelease::find);
    List<Entry> objects =
        ObjectExport.forRelease(
            backup.entries(), release.orElse(VersionRecord.UNRECORDED), warnings::add);
    if (!warnings.isEmpty() && !call.arguments().isTrue(AllowIncompleteFlag.FLAG)) {
      warnings.forEach(call::warn);
      throw CommandErrors.failure(
          "nothing was exported, because kube-apiserver could not list the resources of these"
              + " objects; delete them, or pass "
              + AllowIncompleteFlag.FLAG);
    }
    EtcdSnapshot state =
        SnapshotExport.fromStore(
            new StoreState(backup.revision(), backup.entries(), backup.leases()), objects);
    try {
      output.write(new SnapshotWriter(state)::writeTo, environment);
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
    PrintStream out = output.messages(environment);
    int others = state.entries().size() - objects.size();
    out.printf(
        "%s: revision %s, %s objects, %s other keys%n",
        file, state.revision(), objects.size(), others);
    warnings.forEach(warning -> out.println("warning: " + warning));
    if (objects.stream().anyMatch(entry -> ValueEncryption.isEncrypted(entry.value()))) {
      out.println(
          "note: the snapshot has encrypted objects; pass the cluster's EncryptionConfiguration, by"
              + " default pki/secrets-encryption.yaml, to --encryption-provider-config");
    }
    if (release.isPresent()) {
      out.printf(
          "note: use kube-apiserver %s with this snapshot, or import it with --kubernetes-version %s%n",
          release.get(), release.get());
    }
  }

  private static Backup readFile(Arguments arguments, Path snapshot, ValueSpool values)
      throws SpiException {
    if (arguments.get(BACKUP.name()).isEmpty()) {
      throw SpiException.misconfigured(BACKUP.name() + ": the path is empty");
    }
    Path file = arguments.path(BACKUP.name());
    try (BackupInput input = BackupFile.open(file, BackupKeyFlag.readKey(arguments))) {
      if (Files.exists(snapshot) && Files.isSameFile(file, snapshot)) {
        throw SpiException.misconfigured(snapshot + ": the snapshot would replace the backup");
      }
      return read(file.toString(), input, values);
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
  }

  private static Backup download(CommandCall call, ValueSpool values) throws SpiException {
    try (ApiClient client = call.client()) {
      try (BackupInput input = BackupCommand.openBackup(client)) {
        return read(client.server(), input, values);
      } catch (IOException e) {
        throw BackupException.of(client.server(), e);
      }
    }
  }

  private static Backup read(String source, BackupInput input, ValueSpool values)
      throws IOException, SpiException {
    try {
      Backup backup = Backup.read(BackupReader.open(input), values::offload);
      input.verifyRest();
      return backup;
    } catch (StorageException e) {
      throw new SpiException(
          e.kind(),
          e.code(),
          source
              + ": the store "
              + input.header().store()
              + " cannot be exported: "
              + e.getMessage(),
          e);
    }
  }
}
