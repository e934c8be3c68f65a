package io.binnacle.cli.localcluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.files.DurableFile;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The commands that create, start, stop, scale and delete a named cluster.
public final class LifecycleCommands {
  public static final Parameter KUBECONFIG =
      Parameter.flag(
          Setting.KUBECONFIG.flag(),
          "FILE",
          "Kubeconfig for the cluster's context. Defaults to KUBECONFIG or ~/.kube/config.");
  public static final Parameter SECURE_PORT =
      Parameter.flag(
          Setting.SECURE_PORT.flag(), "PORT", "HTTPS port of the API; 0 picks a free port.", "0");
  public static final Parameter NODES =
      Parameter.flag(Setting.NODES.flag(), "N", "Number of hollow nodes; required.");
  public static final Parameter ALL = Parameter.toggle("--all", "Delete all clusters.");

  private LifecycleCommands() {}

  public static void create(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    LocalCluster cluster = request.cluster();
    request.home().lock(cluster, request.environment());
    if (cluster.exists() && !Files.exists(cluster.incompleteMarker())) {
      throw SpiException.misconfigured(
          "%s already exists; run %s or %s, or choose another --name"
              .formatted(cluster, cluster.command("start"), cluster.command("delete")));
    }
    Optional<Path> kubeconfig = kubeconfigs(request).target(cluster.context());
    ClusterDefinition requested = CreateSettings.definition(request.configuration(), kubeconfig);
    if (cluster.exists()) {
      remove(request, cluster);
    }
    ClusterDefinition definition = request.home().add(cluster, requested);
    BackgroundServer server = new BackgroundServer(cluster);
    request.environment().err().println("creating " + cluster);
    try {
      server.start(definition, request.environment());
      if (kubeconfig.isPresent()) {
        UserKubeconfigs.add(cluster, kubeconfig.get(), /* select= */ true);
      }
    } catch (IOException | SpiException e) {
      boolean _ = server.stop();
      request.home().remove(cluster);
      throw e;
    }
    DurableFile.delete(cluster.incompleteMarker());
    awaitNodes(cluster, definition);
    printReady(request, cluster);
    kubeconfig.ifPresent(
        file ->
            request.print("the current context in " + file + " is " + cluster.context().name()));
  }

  public static void start(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags();
    LocalCluster cluster = request.lockedCluster();
    ClusterDefinition definition = request.definitionForStart(cluster);
    if (Files.exists(cluster.incompleteMarker())) {
      throw SpiException.misconfigured(
          "the creation of " + cluster + " was interrupted; run " + cluster.command("create"));
    }
    BackgroundServer server = new BackgroundServer(cluster);
    if (!server.isRunning()) {
      server.start(withoutMissingManifests(request, cluster, definition), request.environment());
    }
    refreshKubeconfig(cluster, definition);
    awaitNodes(cluster, definition);
    printReady(request, cluster);
  }

  /// The cluster has loaded them before, so it does not need them to start.
  private static ClusterDefinition withoutMissingManifests(
      ClusterCommandContext request, LocalCluster cluster, ClusterDefinition definition)
      throws ConfigurationException {
    List<Path> paths = definition.configuration(cluster).paths(Setting.MANIFESTS);
    List<String> found = new ArrayList<>();
    for (Path path : paths) {
      Path absolute = definition.workingDirectory().resolve(path);
      if (Files.exists(absolute)) {
        found.add(path.toString());
      } else {
        request.warn(
            "skipping the manifests in %s, which no longer exists; to change the path, edit %s"
                .formatted(absolute, cluster.definitionFile()));
      }
    }
    return found.size() == paths.size()
        ? definition
        : definition.with(Setting.MANIFESTS, Setting.MANIFESTS.join(found));
  }

  public static void stop(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags();
    LocalCluster cluster = request.lockedCluster();
    boolean wasRunning = new BackgroundServer(cluster).stop();
    request.print(wasRunning ? "stopped " + cluster : cluster + " is already stopped");
  }

  public static void scale(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags(Setting.NODES);
    if (request.arguments().get(NODES.name()).isEmpty()) {
      throw new ConfigurationException(NODES.name(), "is required; specify the number of nodes");
    }
    LocalCluster cluster = request.lockedCluster();
    ClusterDefinition before = request.definitionForStart(cluster);
    Configuration configuration = before.configuration(cluster);
    if (HollowNodeCount.inSection(configuration).isPresent()) {
      throw new ConfigurationException(
          configuration.fileName() + ": controllers.hollow-nodes.count",
          "takes precedence over --nodes; remove it");
    }
    int count = request.configuration().number(Setting.NODES);
    ClusterDefinition after = before.with(Setting.NODES, Integer.toString(count));
    ClusterDefinition.read(cluster).with(Setting.NODES, Integer.toString(count)).write(cluster);
    BackgroundServer server = new BackgroundServer(cluster);
    if (!after.equals(before) && server.stop()) {
      resume(request, cluster, after);
    }
    request.print(
        "%s %s %d hollow node%s"
            .formatted(
                cluster,
                server.isRunning() ? "has" : "will start with",
                count,
                count == 1 ? "" : "s"));
  }

  /// Succeeds if the cluster does not exist, so that a script can always run it.
  public static void delete(ClusterCommandContext request)
      throws IOException, SpiException, InterruptedException {
    request.rejectServerFlags(Setting.KUBECONFIG);
    boolean deletesAll = request.arguments().isTrue(ALL.name());
    if (deletesAll && request.arguments().isGiven(ClusterCommand.NAME.name())) {
      throw new ConfigurationException(ALL.name(), "cannot be combined with --name");
    }
    for (LocalCluster cluster :
        deletesAll ? request.home().clusters() : List.of(request.cluster())) {
      request.home().lock(cluster, request.environment());
      boolean existed = cluster.exists();
      remove(request, cluster);
      request.print(existed ? "deleted " + cluster : cluster + " does not exist");
    }
  }

  /// The files go last, so that the command can be repeated after a failure.
  private static void remove(ClusterCommandContext request, LocalCluster cluster)
      throws IOException, SpiException, InterruptedException {
    Optional<Path> kubeconfig = Optional.empty();
    try {
      if (cluster.exists()) {
        kubeconfig = request.definition(cluster).kubeconfig();
      }
    } catch (SpiException e) {
      request.warn(cluster.definitionFile() + ": is damaged; deleting it anyway");
    }
    kubeconfigs(request).remove(cluster.context(), kubeconfig, request.environment());
    if (cluster.exists()) {
      boolean _ = new BackgroundServer(cluster).stop();
    }
    request.home().remove(cluster);
  }

  /// Starts the server again after a command has stopped it for a moment. Manifests are left out,
  /// since changed ones would alter the objects that the user expects to find.
  static void resume(
      ClusterCommandContext request, LocalCluster cluster, ClusterDefinition definition)
      throws IOException, SpiException, InterruptedException {
    new BackgroundServer(cluster)
        .start(definition.with(Setting.MANIFESTS, ""), request.environment());
    refreshKubeconfig(cluster, definition);
    awaitNodes(cluster, definition);
  }

  private static void awaitNodes(LocalCluster cluster, ClusterDefinition definition)
      throws SpiException, InterruptedException {
    Configuration configuration = definition.configuration(cluster);
    try (ApiClient client = ApiClient.ofGenerated(cluster.adminKubeconfig())) {
      if (!HollowNodeCount.await(client, configuration)) {
        throw CommandErrors.failure(
            "%s is running, but does not have %d hollow nodes yet; see %s"
                .formatted(cluster, HollowNodeCount.of(configuration), cluster.command("logs")));
      }
    }
  }

  /// The server may have renewed its certificates.
  private static void refreshKubeconfig(LocalCluster cluster, ClusterDefinition definition)
      throws SpiException {
    try {
      if (definition.kubeconfig().isPresent()) {
        UserKubeconfigs.add(cluster, definition.kubeconfig().get(), /* select= */ false);
      }
    } catch (SpiException e) {
      throw CommandErrors.failure(
          cluster + " is running, but its context was not updated: " + e.getMessage(), e);
    }
  }

  private static void printReady(ClusterCommandContext request, LocalCluster cluster)
      throws SpiException {
    try (ApiClient client = ApiClient.ofGenerated(cluster.adminKubeconfig())) {
      request.print(cluster + " is ready at " + client.server());
    }
  }

  private static UserKubeconfigs kubeconfigs(ClusterCommandContext request) throws SpiException {
    return UserKubeconfigs.of(request.arguments(), request.environment());
  }
}
