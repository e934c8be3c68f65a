package io.binnacle.cli.localcluster;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.cli.client.ManagedKubeconfigContext;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.settings.server.ExpectedVersion;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
    boolean isJson = FormatFlag.isJson(request.arguments());
    List<ObjectValue> clusters = new ArrayList<>();
    for (LocalCluster cluster : request.home().clusters()) {
      try {
        clusters.add(describe(request, cluster));
      } catch (NoSuchFileException deletedMeanwhile) {
        // It is no longer a cluster.
      }
    }
    if (isJson) {
      Value items = new ListValue(List.<Value>copyOf(clusters));
      FormatFlag.printJson(ObjectValue.of("clusters", items), request.environment().out());
    } else if (clusters.isEmpty()) {
      request
          .environment()
          .err()
          .println("no clusters; create one with \"binnacle cluster create\"");
    } else {
      printTable(clusters, request.environment().out());
    }
  }

  /// Omits the fields that a damaged definition does not yield.
  private static ObjectValue describe(ClusterCommandContext request, LocalCluster cluster)
      throws IOException {
    ObjectValue.Builder fields =
        ObjectValue.builder().put("name", cluster.name()).put("status", status(cluster));
    try {
      DirectoryTrust.requireNoForeignLinks(cluster.directory());
      ClusterDefinition definition = request.definition(cluster);
      Integer port = definition.ports().get(Setting.SECURE_PORT);
      if (port != null) {
        fields.put("port", port);
      }
      definition.kubeconfig().ifPresent(_ -> fields.put("context", cluster.context().name()));
      Configuration configuration = definition.configuration(cluster);
      fields.put("nodes", HollowNodeCount.of(configuration));
      fields.put("kubernetesVersion", ExpectedVersion.of(configuration).toString());
    } catch (SpiException e) {
      request.environment().warn(String.valueOf(e.getMessage()));
    }
    return fields.build();
  }

  private static void printTable(List<ObjectValue> clusters, PrintStream out) {
    TextTable table = new TextTable();
    table.add("NAME", "STATUS", "NODES", "PORT", "CONTEXT", "KUBERNETES");
    for (ObjectValue cluster : clusters) {
      table.add(
          cluster.text("name").orElseThrow(),
          cluster.text("status").orElseThrow(),
          cluster.integer("nodes").map(String::valueOf).orElse(UNKNOWN),
          cluster.integer("port").map(String::valueOf).orElse(UNKNOWN),
          cluster.text("context").orElse(UNKNOWN),
          cluster.text("kubernetesVersion").orElse(UNKNOWN));
    }
    table.print(out);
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
