package io.binnacle.cli.command.cluster;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.NamedClusters;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Diagnosis;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.json.Json;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Checks a running cluster or a stopped data directory, and prints what to do. On request, checks
/// the cluster's workloads instead.
public final class DoctorCommand {
  /// The exit status if the worst finding is a warning.
  static final int WARNINGS = 3;

  /// The exit status if a finding is critical.
  static final int CRITICAL = 4;

  private static final int FORBIDDEN = 403;
  private static final int UNAVAILABLE = 503;

  private static final Parameter WORKLOADS =
      Parameter.toggle(
          "--workloads",
          "List the problems of Pods, workloads and other objects instead of checking the control plane.");
  private static final Parameter NAMESPACE =
      Parameter.flag(
              "--namespace",
              "NAME",
              "Namespace to check with --workloads. Defaults to all namespaces.")
          .withShortName("-n");

  private static final Parameter ALLOW_INCOMPLETE =
      Parameter.toggle(
          "--allow-incomplete",
          "With --workloads, exit with 0 instead of 3 if you may not read all that it checks.");

  public static final List<Parameter> PARAMETERS =
      List.of(WORKLOADS, NAMESPACE, ALLOW_INCOMPLETE, FormatFlag.PARAMETER);

  private DoctorCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Configuration configuration = call.configuration();
    boolean isJson = FormatFlag.isJson(call.arguments());
    String namespace = namespace(call.arguments());
    if (call.arguments().isTrue(WORKLOADS.name())) {
      return checkWorkloads(call, namespace, isJson);
    }
    if (call.arguments().isTrue(ALLOW_INCOMPLETE.name())) {
      throw new ConfigurationException(
          ALLOW_INCOMPLETE.name(), "applies only to " + WORKLOADS.name());
    }
    boolean isRemote = TargetServer.hasKubeconfigSetting(configuration);
    Path data =
        isRemote
            ? configuration.dataDirectory()
            : TargetServer.dataDirectory(configuration, call.environment()).orElseThrow();
    boolean isLocal = !isRemote && DirectoryChecks.hasData(data);
    boolean isStopped = isLocal && !DataDirectory.isLocked(data);
    DirectoryChecks directory = new DirectoryChecks(call);
    Diagnosis diagnosis;
    Optional<String> waitsFor = isRemote ? Optional.empty() : DataDirectory.waitReason(data);
    if (waitsFor.isPresent()) {
      diagnosis =
          unchecked(
              Check.SERVER.critical(
                  "the server waits for " + waitsFor.get(),
                  "provide that; the server then continues by itself"));
    } else if (isStopped) {
      NamedClusters.rejectNameFlag(configuration, call.environment());
      diagnosis = new Diagnosis(List.of(), directory.ofStoppedServer()).with(List.of(stopped()));
    } else {
      try {
        diagnosis = request(call);
      } catch (SpiException e) {
        if (!isLocal || e instanceof ConfigurationException) {
          throw e;
        }
        diagnosis = noResponse(e);
      }
      if (isLocal && diagnosis.servers().isEmpty()) {
        // The server has checked nothing. Its files may show why, as with an expired certificate.
        diagnosis = diagnosis.with(directory.ofFiles());
      }
    }
    if (isJson) {
      FormatFlag.printJson(Json.tree(diagnosis).with("running", Value.of(!isStopped)), call.out());
    } else {
      DiagnosisText.print(diagnosis, isStopped, data, call.out());
    }
    return exitStatus(diagnosis.worst());
  }

  private static int exitStatus(Optional<Severity> worst) {
    return worst
        .map(found -> found == Severity.CRITICAL ? CRITICAL : WARNINGS)
        .orElse(ExitStatus.CLEAN);
  }

  private static String namespace(Arguments arguments) throws ConfigurationException {
    String namespace = arguments.get(NAMESPACE.name());
    if (!namespace.isEmpty() && !arguments.isTrue(WORKLOADS.name())) {
      throw new ConfigurationException(NAMESPACE.name(), "applies only to " + WORKLOADS.name());
    }
    if (!namespace.isEmpty() && !NameRules.dnsLabel(namespace).isEmpty()) {
      throw new ConfigurationException(
          NAMESPACE.name(), "\"" + TerminalText.plain(namespace) + "\" is not a valid namespace");
    }
    return namespace;
  }

  private static int checkWorkloads(CommandCall call, String namespace, boolean isJson)
      throws SpiException {
    try (ApiClient client = call.client()) {
      WorkloadReport report = WorkloadReport.request(client, namespace);
      if (isJson) {
        FormatFlag.printJson(report.toJson(), call.out());
      } else {
        report.lines(call.clock().instant()).forEach(call.out()::println);
        call.out().flush();
      }
      if (report.isOnlyIncomplete() && !call.arguments().isTrue(ALLOW_INCOMPLETE.name())) {
        call.warn(
            "not everything could be checked; to accept that, add " + ALLOW_INCOMPLETE.name());
        return ExitStatus.UNCHECKED;
      }
      return exitStatus(report.worst());
    }
  }

  private static Diagnosis request(CommandCall call) throws SpiException {
    try (ApiClient client = call.client()) {
      ApiResponse response = client.post(Doctor.PATH);
      if (response.status() == FORBIDDEN) {
        response = client.get(Doctor.PATH);
        if (response.succeeded()) {
          call.warn("you may not post to " + Doctor.PATH + ", so clocks were not measured again");
        }
      }
      return switch (response.status()) {
        case UNAVAILABLE ->
            unchecked(
                Check.SERVER.critical(
                    response.message(),
                    "wait for it to start; if it waits for a leader or a quorum, start the other members, and run \"binnacle doctor\" on an intact one"));
        default -> response.as(Diagnosis.class);
      };
    }
  }

  private static Finding stopped() {
    return Check.SERVER.warning(
        "the server is not running",
        "start it; to check only the store of a stopped server, run \"binnacle verify\"");
  }

  private static Diagnosis noResponse(SpiException failure) {
    return unchecked(
        Check.SERVER.critical(
            "a process uses the data directory, but the request to it failed: "
                + failure.getMessage(),
            "read the server's log; it may still be starting"));
  }

  private static Diagnosis unchecked(Finding reason) {
    return new Diagnosis(List.of(), List.of(reason));
  }
}
