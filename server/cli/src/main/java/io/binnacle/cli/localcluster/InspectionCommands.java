package io.binnacle.cli.localcluster;

import io.binnacle.cli.ownership.DirectoryTrust;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.cli.client.ManagedKubeconfigContext;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The commands that show named clusters. They do not wait for commands that change one.
public final class InspectionCommands {
  public static final Parameter FOLLOW =
      Parameter.toggle("--follow", "Keep printing new lines until interrupted.")
          .withShortName("-f");

  private static final String UNKNOWN = "-";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private InspectionCommands() {}

  public static void list(ClusterCommandContext request) throws IOException, SpiException {
    request.rejectServerFlags();
    List<LocalCluster> clusters = request.home().clusters();
    if (clusters.isEmpty()) {
      request
          .environment()
          .err()
          .println("no clusters; create one with \"binnacle cluster create\"");
      return;
    }
    TextTable table = new TextTable();
    table.add("NAME", "STATUS", "NODES", "PORT", "CONTEXT");
    for (LocalCluster cluster : clusters) {
      String nodes = UNKNOWN;
      String port = UNKNOWN;
      String context = UNKNOWN;
      try {
        DirectoryTrust.requireNoForeignLinks(cluster.directory());
        ClusterDefinition definition = request.definition(cluster);
        port = definition.settings().getOrDefault(Setting.SECURE_PORT, UNKNOWN);
        context = definition.kubeconfig().isPresent() ? cluster.context().name() : UNKNOWN;
        nodes = Long.toString(HollowNodeCount.of(definition.configuration(cluster)));
      } catch (NoSuchFileException deletedMeanwhile) {
        continue;
      } catch (SpiException e) {
        request.environment().warn(String.valueOf(e.getMessage()));
      }
      table.add(cluster.name(), status(cluster), nodes, port, context);
    }
    table.print(request.environment().out());
  }

  private static String status(LocalCluster cluster) throws IOException {
    if (Files.exists(cluster.incompleteMarker())) {
      return "Incomplete";
    }
    return new BackgroundServer(cluster).isRunning() ? "Running" : "Stopped";
  }

  /// Prints a kubeconfig whose names are unique, so that it can be combined with others.
  public static void kubeconfig(ClusterCommandContext request) throws IOException, SpiException {
    request.rejectServerFlags();
    LocalCluster cluster = request.existingCluster();
    ManagedKubeconfigContext context = cluster.context();
    ObjectValue content = context.addTo(ObjectValue.empty(), cluster.adminKubeconfig());
    request.environment().out().print(YamlWriter.text(context.select(content)));
    request.environment().out().flush();
  }

  public static void logs(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags();
    LocalCluster cluster = request.existingCluster();
    boolean follows = request.arguments().isTrue(FOLLOW.name());
    PrintStream out = request.environment().out();
    long position = printFrom(cluster.log(), 0, out);
    while (follows && cluster.exists() && !out.checkError()) {
      Thread.sleep(POLL_INTERVAL);
      position = printFrom(cluster.log(), position, out);
    }
  }

  /// Returns the new position. A file that has become shorter is a new one.
  private static long printFrom(Path log, long position, PrintStream out) throws IOException {
    try (FileChannel channel = FileChannel.open(log)) {
      long start = channel.size() < position ? 0 : position;
      long end = start + Channels.newInputStream(channel.position(start)).transferTo(out);
      out.flush();
      return end;
    } catch (NoSuchFileException notStartedYet) {
      return 0;
    }
  }
}
