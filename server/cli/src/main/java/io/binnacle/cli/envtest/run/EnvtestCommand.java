package io.binnacle.cli.envtest.run;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.envtest.assets.AssetsFolder;
import io.binnacle.cli.envtest.assets.KubernetesVariables;
import io.binnacle.embeddedserver.envtest.SharedHost;
import io.binnacle.files.FileErrors;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Runs a command with `KUBEBUILDER_ASSETS` set, and hosts the control planes that it starts. With
/// a [VersionMatrix], runs it once for each version.
public final class EnvtestCommand {
  public static final Parameter COMMAND =
      Parameter.remainingWords("COMMAND", "Command to run, followed by its arguments.");

  private static final String GODEBUG = "GODEBUG";
  private static final String NO_CONTROL_PLANE =
      "the command started no control plane, so no test ran on Binnacle; check"
          + " that nothing sets DownloadBinaryAssets, UseExistingCluster or KUBEBUILDER_ASSETS";

  private final TestCommand command;
  private final CommandEnvironment environment;
  private final SharedHost host = new SharedHost();

  private EnvtestCommand(TestCommand command, CommandEnvironment environment) {
    this.command = command;
    this.environment = environment;
  }

  /// Returns the exit status of the command, or of its first run that failed.
  public static int run(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    if (File.separatorChar != '/') {
      throw new StartException(
          ErrorKind.UNAVAILABLE, "envtest needs shell scripts, which Windows can run only in WSL");
    }
    TestCommand command = TestCommand.of(arguments.words(COMMAND.name()), environment);
    List<KubernetesRelease> matrix = VersionMatrix.of(configuration);
    LauncherMonitor.start();
    EnvtestCommand envtest = new EnvtestCommand(command, environment);
    try {
      return matrix.isEmpty()
          ? envtest.runOnce(KubernetesVariables.of(configuration, environment::warn)).status()
          : envtest.runEach(matrix, configuration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitStatus.FAILURE;
    }
  }

  /// Reports on standard error, because a program may parse the command's output.
  private int runEach(List<KubernetesRelease> matrix, Configuration configuration)
      throws SpiException, InterruptedException {
    MatrixSummary summary = new MatrixSummary(matrix);
    try {
      for (int i = 0; i < matrix.size() && command.interruptStatus().isEmpty(); i++) {
        KubernetesRelease release = matrix.get(i);
        environment
            .err()
            .printf("binnacle: Kubernetes %s (run %s of %s)%n", release, i + 1, matrix.size());
        summary.add(release, runOnce(KubernetesVariables.of(configuration, Optional.of(release))));
        host.reset();
      }
    } finally {
      summary.print(environment.err());
    }
    return command.interruptStatus().orElseGet(summary::firstFailure);
  }

  /// @param kubernetes the variables that select the version, the gates and the APIs
  private TestCommandResult runOnce(Map<String, String> kubernetes)
      throws SpiException, InterruptedException {
    Map<String, String> variables = environment.variables();
    String configured = variables.getOrDefault("TMPDIR", "");
    Path temporary =
        Path.of(configured.isEmpty() ? System.getProperty("java.io.tmpdir") : configured);
    long start = System.nanoTime();
    try (Workspace workspace = Workspace.create(temporary, environment)) {
      var _ =
          AssetsFolder.callingHost(workspace.requests())
              .write(workspace.assets(), variables.getOrDefault("PATH", ""));
      host.start(workspace.createQueue(), environment::warn);
      int status = command.run(workspace, withoutCachedResults(kubernetes));
      if (TestCommand.hasRun(status) && !host.hasRunApiServer()) {
        environment.warn(NO_CONTROL_PLANE);
      }
      return new TestCommandResult(
          status,
          command.interruptStatus().isPresent(),
          host.hasRunApiServer(),
          Duration.ofNanos(System.nanoTime() - start));
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "cannot create the envtest programs in "
              + temporary
              + ": "
              + FileErrors.reason(e)
              + "; set TMPDIR to use another directory",
          e);
    }
  }

  /// Keeps `go test` from reusing the result of another version. Its cache notices only the
  /// variables that a test reads within `m.Run`, not those that envtest reads in `TestMain`, but it
  /// always depends on `GODEBUG`, in which Go ignores unknown keys. `GOFLAGS=-count=1` would hide
  /// the flags of `go env -w`.
  private Map<String, String> withoutCachedResults(Map<String, String> kubernetes) {
    if (kubernetes.isEmpty()) {
      return kubernetes;
    }
    String own = environment.variables().getOrDefault(GODEBUG, "");
    Map<String, String> variables = new HashMap<>(kubernetes);
    variables.put(GODEBUG, (own.isEmpty() ? "" : own + ",") + "binnaclerun=" + UUID.randomUUID());
    return variables;
  }
}
