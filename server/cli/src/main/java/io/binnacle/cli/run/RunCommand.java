package io.binnacle.cli.run;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.testrun.TestCommand;
import io.binnacle.cli.testrun.Workspace;
import io.binnacle.controllers.hollownode.reference.ContainerInputs;
import io.binnacle.controllers.hollownode.reference.PodDataLimit;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.kinds.localprocess.ProcessSpec;
import io.binnacle.kinds.localprocess.WorkloadRef;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.server.localprocess.ProcessReport.Reply;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Runs a local program in place of a container.
public final class RunCommand {
  private final CommandEnvironment environment;
  private final RunOptions options;
  private final TestCommand command;
  private final ApiClient client;
  private final Workspace workspace;
  private final VolumeDirectory volumes;
  private final Notices notices;
  private final ProgramOutput output = new ProgramOutput(this::explainClusterDns);

  private RunCommand(
      CommandEnvironment environment,
      RunOptions options,
      TestCommand command,
      ApiClient client,
      Workspace workspace) {
    this.environment = environment;
    this.options = options;
    this.command = command;
    this.client = client;
    this.workspace = workspace;
    this.volumes = new VolumeDirectory(workspace.resolve("volumes"));
    this.notices = new Notices(environment.err());
  }

  /// Returns the exit status of the program.
  public static int run(CommandCall call) throws SpiException, InterruptedException {
    CommandEnvironment environment = call.environment();
    RunOptions options = RunOptions.of(call.arguments());
    TestCommand command = TestCommand.of(options.command(), environment);
    LauncherMonitor.start();
    CommandCall.preload(Reply.class);
    KubeconfigEntry cluster =
        TargetServer.userKubeconfig(call.configuration(), environment).currentCluster();
    try (ApiClient client = TargetServer.userClient(call.configuration(), environment);
        Workspace workspace = Workspace.create(Workspace.parent(environment), environment)) {
      requireThisMachine(client.server());
      if (options.readyFile().isPresent()) {
        Files.deleteIfExists(options.readyFile().get());
      }
      return new RunCommand(environment, options, command, client, workspace)
          .takeOver(cluster, HexFormat.of().toHexDigits(call.random().nextLong()), call.clock());
    } catch (IOException e) {
      throw CommandErrors.failure("cannot prepare the program's files: " + e, e);
    } catch (PodDataLimit.Exceeded e) {
      throw CommandErrors.failure(String.valueOf(e.getMessage()), e);
    }
  }

  /// Also keeps the command away from a real cluster that is kubectl's current context.
  private static void requireThisMachine(String server) throws SpiException {
    String problem =
        server
            + " is not on this machine, so it cannot call a local program; select a local cluster with --context";
    try {
      InetAddress address = InetAddress.getByName(URI.create(server).getHost());
      if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
        throw CommandErrors.usage(problem);
      }
    } catch (IOException e) {
      throw CommandErrors.usage(problem, e);
    }
  }

  private int takeOver(KubeconfigEntry cluster, String id, Clock clock)
      throws SpiException, IOException, InterruptedException {
    WorkloadRef workload = options.workload(client.namespace());
    ServingCertificate certificate = ServingCertificate.create(workload.namespace(), clock);
    certificate.writeTo(Files.createDirectory(tlsDirectory()));
    ProcessSpec spec =
        new ProcessSpec(
            workload, options.container(), List.of(), certificate.pem().caPem(), List.of());
    try (ProcessReporter reporter = new ProcessReporter(client, id, spec, output)) {
      Reply reply = new ContainerTakeover(options, reporter, notices).await();
      ContainerInputs inputs = reporter.containerIn(reply).orElseThrow();
      announce(inputs, reporter.process().spec());
      PodFiles files =
          new PodFiles(new PodTokens(client), cluster, certificate, volumes, kubeconfig(), notices);
      Reference.Lookup objects = files.update(inputs, reply);
      inputs
          .errors(objects)
          .forEach(error -> notices.print("a real node would not start this container: " + error));
      try (Heartbeat heartbeat =
          new Heartbeat(
              reporter, output, files, inputs.container(), options.readyFile(), notices)) {
        int status = runProgram(inputs, objects, heartbeat::start);
        output.awaitEnd();
        reporter.setExitCode(status);
        return status;
      }
    }
  }

  private void announce(ContainerInputs inputs, ProcessSpec spec) {
    String ports =
        spec.ports().stream()
            .map(port -> (port.local() == port.pod() ? "" : port.local() + ":") + port.pod())
            .collect(Collectors.joining(", "));
    notices.print(
        "replacing container %s of %s, as ServiceAccount %s; ports: %s"
            .formatted(
                spec.container(),
                spec.workload(),
                PodTokens.accountOf(inputs.pod()).name(),
                ports.isEmpty() ? "none" : ports));
  }

  private int runProgram(ContainerInputs inputs, Reference.Lookup objects, Runnable started)
      throws IOException, InterruptedException {
    MountPlan plan = MountPlan.of(volumes, Path.of("").toRealPath());
    Optional<MountNamespace> namespace = createNamespace(plan);
    try {
      List<String> words =
          new ArrayList<>(namespace.map(MountNamespace::commandPrefix).orElse(List.of()));
      words.addAll(options.command());
      ProgramEnvironment program =
          new ProgramEnvironment(
              volumes, namespace.isPresent() ? plan.mounted() : Set.of(), notices);
      if (!program.unmounted().isEmpty()) {
        notices.print(
            "these volumes are below %s, and paths in variables and args point there: %s"
                .formatted(volumes.root(), String.join(", ", program.unmounted())));
      }
      if (options.appendsArgs()) {
        inputs.arguments(objects).forEach(argument -> words.add(program.withLocalPaths(argument)));
      }
      ProcessBuilder builder =
          new ProcessBuilder(words).redirectInput(ProcessBuilder.Redirect.INHERIT);
      program.addVariables(inputs.variables(objects), builder.environment());
      program.selectCluster(URI.create(client.server()), kubeconfig(), builder.environment());
      builder.environment().put("BINNACLE_TLS_DIR", tlsDirectory().toString());
      return command.run(
          builder,
          workspace,
          process -> {
            output.copy(process.getInputStream(), environment.out());
            output.copy(process.getErrorStream(), environment.err());
            started.run();
            options
                .owner()
                .ifPresent(
                    owner -> {
                      var _ = owner.onExit().thenRun(process.toHandle()::destroy);
                    });
          });
    } finally {
      namespace.ifPresent(MountNamespace::close);
    }
  }

  private Optional<MountNamespace> createNamespace(MountPlan plan) {
    if (!options.usesMountNamespace() || plan.mounts().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          MountNamespace.create(
              plan, Files.createDirectory(workspace.resolve("mounts")), environment));
    } catch (IOException e) {
      notices.print("cannot create a mount namespace: " + e.getMessage());
      return Optional.empty();
    }
  }

  /// Some clients, such as kopf's own, switch to this address when they find a mounted token. A
  /// user without privileges cannot serve its port, 443.
  private void explainClusterDns(String line) {
    if (options.usesMountNamespace() && line.contains("https://kubernetes.default.svc/")) {
      notices.print(
          "the name kubernetes.default.svc exists only in a cluster; if the program cannot connect, add --no-mount-namespace so that it uses KUBECONFIG");
    }
  }

  private Path kubeconfig() {
    return workspace.resolve("kubeconfig");
  }

  private Path tlsDirectory() {
    return workspace.resolve("tls");
  }
}
