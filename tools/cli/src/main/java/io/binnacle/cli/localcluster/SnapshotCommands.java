package io.binnacle.cli.localcluster;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.NamedClusters;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.command.data.BackupCommand;
import io.binnacle.cli.command.data.RevisionBump;
import io.binnacle.cli.command.data.VerifiedBackup;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// The commands for the snapshots of a named cluster. A snapshot is an ordinary backup file.
public final class SnapshotCommands {
  public static final Parameter SNAPSHOT =
      Parameter.positional("SNAPSHOT", "Name of the snapshot.");

  private static final String SUFFIX = ".backup";

  private SnapshotCommands() {}

  public static void save(ClusterCommandContext request, Clock clock)
      throws IOException, SpiException {
    request.rejectServerFlags();
    String name = name(request);
    LocalCluster cluster = request.lockedCluster();
    Path file = file(cluster, name);
    if (Files.exists(file)) {
      throw SpiException.misconfigured(
          "%s already has a snapshot \"%s\"; choose another name, or run %s"
              .formatted(cluster, name, cluster.command("snapshot delete " + name)));
    }
    DurableDirectory.make(cluster.snapshots(), ReadAccess.OWNER);
    if (new BackgroundServer(cluster).isRunning()) {
      try (ApiClient client = ApiClient.ofGenerated(cluster.adminKubeconfig())) {
        BackupCommand.download(client, file);
      }
    } else {
      Configuration configuration = request.definition(cluster).configuration(cluster);
      try (PluginRegistry plugins = PluginFolder.load(configuration, request.environment());
          StoppedStore store = StoppedStore.open(configuration, plugins)) {
        store.writeBackup(file, clock.instant());
      }
    }
    request.print("saved snapshot \"" + name + "\" of " + cluster);
  }

  /// Exchanges the store while the server is stopped. The restart closes all watches, and the
  /// higher revision makes their clients list again.
  public static void restore(ClusterCommandContext request, Clock clock)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags();
    String name = name(request);
    LocalCluster cluster = request.lockedCluster();
    ClusterDefinition definition = request.definitionForStart(cluster);
    VerifiedBackup backup = VerifiedBackup.read(existingFile(cluster, name), Optional.empty());
    Configuration configuration = definition.configuration(cluster);
    long bump = RevisionBump.byClock(clock).amountFor(backup.revision());
    boolean wasRunning;
    try (PluginRegistry plugins = PluginFolder.load(configuration, request.environment())) {
      wasRunning = new BackgroundServer(cluster).stop();
      try (StoppedStore store = StoppedStore.open(configuration, plugins)) {
        store.overwrite(staging -> backup.restore(staging, store.store(), plugins, bump));
      } catch (SpiException e) {
        throw new StartException(e.kind(), e.getMessage() + "; " + cluster + " is stopped", e);
      }
    }
    if (wasRunning) {
      LifecycleCommands.resume(request, cluster, definition);
    }
    request.print(
        "restored snapshot \""
            + name
            + "\" of "
            + cluster
            + (wasRunning ? "" : ", which is stopped"));
  }

  public static void list(ClusterCommandContext request) throws IOException, SpiException {
    request.rejectServerFlags();
    LocalCluster cluster = request.existingCluster();
    List<String> names = names(cluster);
    if (names.isEmpty()) {
      request.environment().err().println(cluster + " has no snapshots");
      return;
    }
    TextTable table = new TextTable();
    table.add("NAME", "CREATED", "BYTES");
    for (String name : names) {
      Path file = file(cluster, name);
      table.add(name, created(file), Long.toString(Files.size(file)));
    }
    table.print(request.environment().out());
  }

  private static String created(Path file) {
    try {
      return BackupFile.readHeader(file).created().truncatedTo(ChronoUnit.SECONDS).toString();
    } catch (IOException e) {
      return "(damaged)";
    }
  }

  public static void delete(ClusterCommandContext request) throws IOException, SpiException {
    request.rejectServerFlags();
    String name = name(request);
    LocalCluster cluster = request.lockedCluster();
    DurableFile.delete(existingFile(cluster, name));
    request.print("deleted snapshot \"" + name + "\" of " + cluster);
  }

  private static String name(ClusterCommandContext request) throws SpiException {
    return LocalCluster.requireValidName(SNAPSHOT.name(), request.arguments().get(SNAPSHOT.name()));
  }

  private static Path file(LocalCluster cluster, String name) {
    return cluster.snapshots().resolve(name + SUFFIX);
  }

  private static Path existingFile(LocalCluster cluster, String name)
      throws IOException, SpiException {
    List<String> names = names(cluster);
    if (!names.contains(name)) {
      throw SpiException.misconfigured(
          "%s has no snapshot \"%s\"%s"
              .formatted(cluster, name, names.isEmpty() ? "" : Suggestion.of(name, names)));
    }
    return file(cluster, name);
  }

  private static List<String> names(LocalCluster cluster) throws IOException {
    return DurableDirectory.list(cluster.snapshots()).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
        .filter(NamedClusters::isValidName)
        .toList();
  }
}
