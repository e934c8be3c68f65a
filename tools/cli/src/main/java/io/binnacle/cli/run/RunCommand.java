package io.binnacle.cli.run;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Target;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.run.network.HostNetwork;
import io.binnacle.cli.testrun.AnalyzeMode;
import io.binnacle.cli.testrun.ProcessTree;
import io.binnacle.cli.testrun.TestCommand;
import io.binnacle.cli.testrun.Workspace;
import io.binnacle.embedded.AnalysisReport;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.util.Optional;

/// Runs a local program in place of a container.
public final class RunCommand {
  private RunCommand() {}

  /// Returns the exit status of the program.
  public static int run(CommandCall call) throws SpiException, InterruptedException {
    CommandEnvironment environment = call.environment();
    RunOptions options = RunOptions.of(call.arguments());
    Optional<AnalyzeMode> analyze = AnalyzeMode.of(call.arguments());
    TestCommand command = TestCommand.of(options.command(), environment);
    LauncherMonitor.start();
    Target target = TargetServer.selectAsUser(call.configuration(), environment);
    try (ApiClient client = call.clientOf(target);
        Workspace workspace = Workspace.create(Workspace.parent(environment), environment)) {
      requireThisMachine(client.server());
      if (options.readyFile().isPresent()) {
        Files.deleteIfExists(options.readyFile().get());
      }
      ReplacedContainer container =
          new ReplacedContainer(
              call,
              options,
              client,
              target.kubeconfig().currentCluster(),
              workspace,
              new HostNetwork(),
              new NoticePrinter(environment.err()));
      int status;
      try (container) {
        analyze.ifPresent(_ -> container.enableAnalysis());
        status = runProgram(command, container, options, workspace);
      }
      return analyze
          .map(mode -> conclude(mode, container.analysis(), status, environment))
          .orElse(status);
    } catch (IOException e) {
      throw CommandErrors.failure("cannot prepare the program's files: " + e, e);
    }
  }

  /// Also keeps the command away from a real cluster that is kubectl's current context.
  private static void requireThisMachine(String server) throws SpiException {
    String problem =
        server
            + " is not on this machine, so it cannot call a local program; select a local cluster"
            + " with --context";
    try {
      InetAddress address =
          InetAddress.getByName(HostAndPort.ofHttpsUrl(server).orElseThrow().host());
      if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
        throw CommandErrors.usage(problem);
      }
    } catch (IOException e) {
      throw CommandErrors.usage(problem, e);
    }
  }

  private static int runProgram(
      TestCommand command, ReplacedContainer container, RunOptions options, Workspace workspace)
      throws SpiException, IOException, InterruptedException {
    int status =
        command.run(
            container.takeOver().redirectInput(ProcessBuilder.Redirect.INHERIT),
            workspace,
            process -> {
              container.copyOutput(process);
              container.started();
              options
                  .owner()
                  .ifPresent(owner -> ProcessTree.terminateAfter(owner, process.toHandle()));
            });
    container.exited(status);
    return status;
  }

  private static int conclude(
      AnalyzeMode mode,
      Optional<AnalysisReport> report,
      int status,
      CommandEnvironment environment) {
    if (report.isEmpty()) {
      environment.warn(
          "cannot get the analysis; keep the cluster running until the program has exited");
      return mode.failedStatus(status);
    }
    return mode.conclude(report.get(), status, environment);
  }
}
