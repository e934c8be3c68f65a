package io.binnacle.cli.explore;

import io.binnacle.process.ExitStatus;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.run.LeaderElectionFlags;
import io.binnacle.cli.run.NoticePrinter;
import io.binnacle.cli.testrun.SignalForwarding;
import io.binnacle.cli.testrun.TemporaryCluster;
import io.binnacle.cli.testrun.TestCommand;
import io.binnacle.cli.testrun.TestRuns;
import io.binnacle.cli.testrun.Workspace;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embeddedserver.ServerProvider;
import io.binnacle.embeddedserver.control.ControlPlaneFlags;
import io.binnacle.explore.ExploreReport;
import io.binnacle.explore.Explorer;
import io.binnacle.explore.trial.ScenarioException;
import io.binnacle.explore.trial.Turns;
import io.binnacle.files.DurableDirectory;
import io.binnacle.json.Json;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Tests an operator with faults.
public final class ExploreCommand {
  private static final int FINDINGS = 1;
  private static final int SIGNALED = 128;

  /// A run mostly waits.
  private static final int RUNS_PER_CORE = 4;

  // Each run has an operator in memory.
  private static final int MAX_DEFAULT_RUNS = 16;
  private static final int WAITING_RUNS = 16;

  private final CommandCall call;
  private final CommandEnvironment environment;
  private final ControlPlaneProvider provider = new ServerProvider();
  private final ExploreOptions options;
  private final Deadline budget;

  /// The number of a signal that has asked to stop; 0 before that.
  private final AtomicInteger signal = new AtomicInteger();

  private final NoticePrinter notices;
  private final List<String> keptClusters = new ArrayList<>();

  private ExploreCommand(CommandCall call) throws SpiException {
    this.call = call;
    this.environment = call.environment();
    this.options = ExploreOptions.of(call.arguments(), provider);
    this.notices = new NoticePrinter(environment.err());
    this.budget = Deadline.after(options.budget());
  }

  /// Returns 1 only for findings. Every failure has the status 2, so that CI can tell them apart.
  public static int run(CommandCall call) throws SpiException, InterruptedException {
    try {
      return new ExploreCommand(call).exploreAndReport();
    } catch (SpiException | ControlPlaneException e) {
      throw CommandErrors.usage(String.valueOf(e.getMessage()), e);
    }
  }

  private int exploreAndReport() throws SpiException, InterruptedException {
    TestCommand.of(options.command(), environment).requireProgram();
    call.configuration()
        .rejectChanged(
            Setting.values().stream()
                .filter(setting -> setting.topic() == Topic.ENCRYPTION)
                .toList(),
            "cannot be set here: explore compares the stored objects");
    prepareOutputs();
    LauncherMonitor.start();
    SignalForwarding.onSignal(signal::set);
    int status = 0;
    try {
      ExploreReport report = explore();
      print(report);
      status = statusOf(report);
    } catch (SpiException e) {
      if (signal.get() == 0) {
        explain(e);
        throw e;
      }
    }
    return signal.get() == 0 ? status : SIGNALED + signal.get();
  }

  private int statusOf(ExploreReport report) throws SpiException {
    boolean isEmptyShard = options.faults().shards() > 1 && report.isComplete();
    if (!isEmptyShard && report.trials().stream().noneMatch(trial -> trial.result().isTried())) {
      throw CommandErrors.usage("no fault was tried; check --faults and --budget");
    }
    if (!report.findings().isEmpty()) {
      return FINDINGS;
    }
    if (options.isStrict() && !report.isComplete()) {
      printProgress("the result is incomplete; to accept that, add --strict=false");
      return ExitStatus.UNCHECKED;
    }
    return 0;
  }

  /// Fails before minutes are spent, and keeps CI from reading the report of an earlier run.
  private void prepareOutputs() throws SpiException {
    write(options.junit(), () -> "");
    write(options.json(), () -> "");
    if (options.keep().isPresent()) {
      Path directory = options.keep().get();
      try {
        if (!DurableDirectory.list(Files.createDirectories(directory)).isEmpty()) {
          throw CommandErrors.usage("--keep: " + directory + " is not empty");
        }
      } catch (IOException e) {
        throw CommandErrors.badFile("--keep: cannot create " + directory, e);
      }
    }
  }

  private ExploreReport explore() throws SpiException, InterruptedException {
    Configuration configuration = call.configuration();
    ControlPlaneFlags flags =
        ControlPlaneFlags.of(configuration, TemporaryCluster.release(configuration, environment));
    if (options.container().isPresent()) {
      flags = flags.installingIn(options.container().get().namespace());
    }
    Path temporary = Workspace.parent(environment);
    try (Workspace workspace = Workspace.create(temporary, environment);
        EmbeddedControlPlane origin =
            TemporaryCluster.start(provider, configuration, flags, workspace)) {
      // Faults cause warnings on purpose.
      TestRuns.setLogLevel(configuration, "error");
      if (options.container().isEmpty()) {
        origin.apply(List.of(ForkedCluster.DEFAULT_ACCOUNT));
      }
      origin.awaitQuiescence(options.scenario().settleTime());
      return canIsolate(origin, workspace)
          ? exploreIsolated(origin)
          : explore(origin, /* isIsolated= */ false);
    } catch (IOException e) {
      throw CommandErrors.badFile("cannot create temporary files in " + temporary, e);
    }
  }

  private boolean canIsolate(EmbeddedControlPlane origin, Workspace workspace) throws SpiException {
    if (options.network() == ExploreOptions.Network.HOST) {
      return false;
    }
    try (var _ = ForkedCluster.createNetwork(origin, workspace, environment)) {
      return true;
    } catch (IOException e) {
      String problem = "cannot create a network namespace: " + e.getMessage();
      if (options.network() == ExploreOptions.Network.OWN) {
        throw CommandErrors.usage("--network=own: " + problem, e);
      }
      printProgress(problem);
      return false;
    }
  }

  private ExploreReport exploreIsolated(EmbeddedControlPlane origin)
      throws SpiException, InterruptedException {
    printProgress(
        "each operator has its own network, with only the API server; to change that, add"
            + " --network=host");
    try {
      return explore(origin, /* isIsolated= */ true);
    } catch (ScenarioException failure) {
      if (options.network() == ExploreOptions.Network.OWN) {
        throw failure;
      }
      printProgress(failure.getMessage() + "; trying again in this machine's network");
      return explore(origin, /* isIsolated= */ false);
    }
  }

  private ExploreReport explore(EmbeddedControlPlane origin, boolean isIsolated)
      throws SpiException, InterruptedException {
    Explorer explorer =
        new Explorer(
            new ForkedCluster.Forks(call, options, origin, isIsolated, notices, keptClusters::add),
            turns(isIsolated),
            () -> signal.get() != 0 || budget.passed(),
            this::printProgress);
    return options.replay().isPresent()
        ? explorer.replay(options.scenario(), options.replay().get())
        : explorer.explore(options.scenario(), options.faults());
  }

  private Turns turns(boolean isIsolated) {
    if (options.parallel().isPresent() || !isIsolated) {
      return new Turns(options.parallel().orElse(1), 0);
    }
    int working =
        Math.min(RUNS_PER_CORE * Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_RUNS);
    return new Turns(working, WAITING_RUNS);
  }

  private void explain(SpiException failure) {
    if (failure instanceof ScenarioException scenario && !scenario.output().isEmpty()) {
      printProgress("the program's last output was:");
      scenario.output().forEach(line -> environment.err().println("  " + TerminalText.plain(line)));
      String output = String.join("\n", scenario.output());
      LeaderElectionFlags.remedyFor(output).ifPresent(this::printProgress);
      if (options.parallel().orElse(1) > 1 && output.contains("already in use")) {
        printProgress(
            "with --parallel in this machine's network, the operator must not listen on a fixed"
                + " port");
      }
    }
  }

  private void printProgress(String line) {
    environment.err().println("binnacle: " + TerminalText.escaped(line));
    environment.err().flush();
  }

  private void print(ExploreReport report) throws SpiException {
    ReportText text =
        new ReportText(
            report,
            new ReplayCommand(call.configuration(), call.arguments(), options, report.settleTime())
                ::of);
    call.print("\n" + text.all());
    keptClusters.forEach(instructions -> call.print(instructions.strip()));
    write(options.junit(), new JunitReport(text)::toXml);
    write(options.json(), () -> Json.tree(JsonReport.of(text)).toPrettyJson());
  }

  private static void write(Optional<Path> file, Supplier<String> content) throws SpiException {
    if (file.isPresent()) {
      try {
        Files.write(file.get(), content.get().getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw CommandErrors.badFile("cannot write " + file.get(), e);
      }
    }
  }
}
