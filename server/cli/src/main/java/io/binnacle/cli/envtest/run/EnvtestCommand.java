package io.binnacle.cli.envtest.run;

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
import java.util.Map;

/// Runs a command with `KUBEBUILDER_ASSETS` set, and hosts the control planes that it starts.
public final class EnvtestCommand {
  public static final Parameter COMMAND =
      Parameter.remainingWords("COMMAND", "Command to run, followed by its arguments.");

  private static final String NO_CONTROL_PLANE =
      "the command started no control plane, so no test ran on Binnacle; check"
          + " that nothing sets DownloadBinaryAssets, UseExistingCluster or KUBEBUILDER_ASSETS";

  private EnvtestCommand() {}

  /// Returns the exit status of the command.
  public static int run(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    if (File.separatorChar != '/') {
      throw new StartException(
          ErrorKind.UNAVAILABLE, "envtest needs shell scripts, which Windows can run only in WSL");
    }
    TestCommand command = TestCommand.of(arguments.words(COMMAND.name()), environment);
    Map<String, String> kubernetes = KubernetesVariables.of(configuration, environment::warn);
    LauncherMonitor.start();
    Map<String, String> variables = environment.variables();
    String configured = variables.getOrDefault("TMPDIR", "");
    Path temporary =
        Path.of(configured.isEmpty() ? System.getProperty("java.io.tmpdir") : configured);
    try (Workspace workspace = Workspace.create(temporary, environment)) {
      var _ =
          AssetsFolder.callingHost(workspace.requests())
              .write(workspace.assets(), variables.getOrDefault("PATH", ""));
      SharedHost host = new SharedHost();
      host.start(workspace.createQueue(), environment::warn);
      int status = command.run(workspace, kubernetes);
      if (TestCommand.hasRun(status) && !host.hasRunApiServer()) {
        environment.warn(NO_CONTROL_PLANE);
      }
      return status;
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.UNAVAILABLE,
          "cannot create the envtest programs in "
              + temporary
              + ": "
              + FileErrors.reason(e)
              + "; set TMPDIR to use another directory",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitStatus.FAILURE;
    }
  }
}
