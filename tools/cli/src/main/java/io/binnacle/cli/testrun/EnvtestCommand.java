package io.binnacle.cli.testrun;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.envtest.assets.AssetsFolder;
import io.binnacle.embeddedserver.ServerProvider;
import io.binnacle.embeddedserver.control.HostedControlPlanes;
import io.binnacle.embeddedserver.envtest.SharedHost;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Runs a command with `KUBEBUILDER_ASSETS` set, and hosts the control planes that it starts.
public final class EnvtestCommand implements TestFixture {
  public static final Parameter EXISTING_CLUSTER =
      Parameter.toggle(
          "--allow-existing-cluster",
          "Let the command use your kubeconfig, or the cluster of its Pod.");

  /// The context does not exist, so its name is in the errors of clients. With an empty file,
  /// kubectl would connect to localhost:8080.
  private static final String HIDDEN_KUBECONFIG =
      "current-context: hidden by binnacle envtest; to use your cluster, pass "
          + EXISTING_CLUSTER.name()
          + "\n";

  private static final String NO_CONTROL_PLANE =
      "the command started no control plane, so no test ran on Binnacle; check"
          + " that nothing sets DownloadBinaryAssets, UseExistingCluster or KUBEBUILDER_ASSETS";

  private final CommandEnvironment environment;
  private final HostedControlPlanes planes;
  private final SharedHost host;
  private final boolean allowsExistingCluster;

  private EnvtestCommand(
      CommandEnvironment environment, HostedControlPlanes planes, boolean allowsExistingCluster) {
    this.allowsExistingCluster = allowsExistingCluster;
    this.environment = environment;
    this.planes = planes;
    this.host = new SharedHost(planes);
  }

  /// Returns the exit status of the command, or of its first run that failed.
  public static int run(CommandCall call) throws SpiException, InterruptedException {
    TestRuns runs = new TestRuns(call, new ServerProvider());
    // A kube-apiserver with --v must not make the control planes of the control API verbose.
    ErrorStreamLogging.separateLevel();
    return runs.run(
        new EnvtestCommand(
            call.environment(), runs.planes(), call.arguments().isTrue(EXISTING_CLUSTER.name())));
  }

  @Override
  public void setUp(Workspace workspace, KubernetesRelease release, Map<String, String> variables)
      throws SpiException, IOException, InterruptedException {
    Path assets = workspace.resolve("bin");
    Path requests = workspace.resolve("requests");
    AssetsFolder.callingHost(requests).write(assets, variables.getOrDefault("PATH", ""));
    if (!Files.isExecutable(assets.resolve("etcd"))) {
      throw new IOException("the file system does not allow programs to run");
    }
    host.start(createQueue(requests), environment::warn);
    variables.put("KUBEBUILDER_ASSETS", assets.toString());
    if (!allowsExistingCluster) {
      ClientVariables.selectCluster(
          variables, Files.writeString(workspace.resolve("kubeconfig"), HIDDEN_KUBECONFIG));
    }
  }

  /// Creates the named pipe through which the scripts announce their requests.
  private static Path createQueue(Path requests) throws IOException, InterruptedException {
    Path queue = Files.createDirectories(requests).resolve("queue");
    Process mkfifo =
        new ProcessBuilder("mkfifo", queue.toString()).redirectErrorStream(true).start();
    String output = new String(mkfifo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (mkfifo.waitFor() != 0) {
      throw new IOException(output.strip());
    }
    return queue;
  }

  @Override
  public boolean tearDown(int status) {
    boolean hasControlPlane = host.hasRunApiServer() || planes.hasCreated();
    if (TestCommand.hasRun(status) && !hasControlPlane) {
      environment.warn(NO_CONTROL_PLANE);
    }
    return hasControlPlane;
  }

  @Override
  public void reset() {
    host.reset();
  }
}
