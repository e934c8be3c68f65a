package io.binnacle.cli.command.kubernetes;

import static io.binnacle.cluster.upgrade.VersionChangeHandler.PATH;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Confirmation;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.upgrade.CompatibilityFindings;
import io.binnacle.cluster.upgrade.PreflightFinding;
import io.binnacle.cluster.upgrade.VersionChangeHandler;
import io.binnacle.cluster.upgrade.VersionChangeResult;
import io.binnacle.cluster.upgrade.VersionStatus;
import io.binnacle.json.Json;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Commands that upgrade or roll back the Kubernetes version of a running cluster.
public final class VersionChangeCommands {
  private static final Parameter VERSION =
      Parameter.positional("VERSION", "The Kubernetes version to reach, such as 1.36.");
  private static final Parameter DRY_RUN =
      Parameter.toggle(
          "--dry-run",
          "Only print the checks. The exit code is 1 if one of them blocks the change.");

  private static final Parameter FAIL_ON_WARNINGS =
      Parameter.toggle(
          "--fail-on-warnings",
          "Change nothing and exit with 1 if there is a warning, such as objects that would become unreadable or impossible to update.");
  private static final Parameter IGNORE_SERVER =
      Parameter.repeatable(
          "--ignore-server",
          "NAME",
          "Proceed although this server is stopped, or has flags that you will change at its next restart.");
  private static final Parameter IGNORE_KUBELET_SKEW =
      Parameter.toggle(
          "--ignore-kubelet-skew",
          "Proceed although kubelets would be outside the version skew policy.");
  private static final Parameter IGNORE_OBJECTS =
      Parameter.toggle(
          "--ignore-stored-objects",
          "Proceed although objects cannot be checked, or have CEL expressions that would be rejected.");

  /// The parameters of [#upgrade] and [#rollback].
  public static final List<Parameter> PARAMETERS =
      List.of(
          VERSION,
          DRY_RUN,
          Confirmation.YES,
          FAIL_ON_WARNINGS,
          IGNORE_SERVER,
          IGNORE_KUBELET_SKEW,
          IGNORE_OBJECTS,
          FormatFlag.PARAMETER);

  private static final Pattern MINOR = Pattern.compile("v?(\\d+\\.\\d+)(\\.\\d+)?");
  private static final int NOT_FOUND = 404;

  /// What the other version would do with the stored objects.
  private record Scan(
      CompatibilityFindings.Summary objects,
      List<PreflightFinding> warnings,
      List<PreflightFinding> blockers) {
    /// @param plan a server's response, whose findings do not cover stored objects
    ObjectValue addTo(ObjectValue plan) {
      ObjectValue report = append(plan, "warnings", warnings).with("objects", Json.tree(objects));
      return blockers.isEmpty() ? report : append(report, "blockers", blockers);
    }

    private static ObjectValue append(ObjectValue plan, String list, List<PreflightFinding> more) {
      List<Value> all = new ArrayList<>(plan.items(list));
      more.forEach(finding -> all.add(Json.tree(finding)));
      return plan.with(list, new ListValue(all));
    }
  }

  private VersionChangeCommands() {}

  public static int upgrade(CommandCall call) throws SpiException {
    return change("upgrade", call);
  }

  public static int rollback(CommandCall call) throws SpiException {
    return change("rollback", call);
  }

  public static int status(CommandCall call) throws SpiException {
    boolean isJson = FormatFlag.isJson(call.arguments());
    try (ApiClient client = call.client()) {
      ObjectValue status = objectOf(client.get(PATH));
      if (isJson) {
        FormatFlag.printJson(status, call.out());
      } else {
        VersionChangeText.printStatus(ApiResponse.bind(status, VersionStatus.class), call.out());
      }
      return ExitStatus.CLEAN;
    }
  }

  private static int change(String action, CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    String target = target(arguments);
    boolean isJson = FormatFlag.isJson(arguments);
    boolean isDryRun = arguments.isTrue(DRY_RUN.name());
    boolean isConfirmed = arguments.isTrue(Confirmation.YES.name());
    boolean failsOnWarnings = arguments.isTrue(FAIL_ON_WARNINGS.name());
    boolean ignoresObjects = arguments.isTrue(IGNORE_OBJECTS.name());
    String path = PATH + "/" + action + "/" + target + "?" + query(arguments);
    PrintStream out = call.out();
    try (ApiClient client = call.client()) {
      ObjectValue plan = objectOf(client.post(path + "&" + VersionChangeHandler.DRY_RUN + "=All"));
      if (ApiResponse.bind(plan, VersionChangeResult.class).from().equals(target)) {
        printResult(plan, isJson, out);
        return ExitStatus.CLEAN;
      }
      Scan scan = scanObjects(client, target, ignoresObjects);
      ObjectValue report = scan.addTo(plan);
      VersionChangeResult change = ApiResponse.bind(report, VersionChangeResult.class);
      Optional<String> obstacle = obstacle(change, failsOnWarnings);
      boolean proceeds = obstacle.isEmpty() && !isDryRun;
      // Nobody confirms what they have not seen, and the JSON stays alone on standard output.
      if (!isJson || (proceeds && !isConfirmed)) {
        VersionChangeText.printPlan(
            change, scan.objects(), isJson ? call.environment().err() : out);
      }
      if (proceeds) {
        if (!isConfirmed) {
          Confirmation.ask(
              "Change the cluster at " + client.server() + " to Kubernetes " + target + "?");
        }
        ObjectValue done = objectOf(client.post(path));
        printResult(
            scan.addTo(ObjectValue.builder().putAll(plan).putAll(done).build()), isJson, out);
      } else if (isJson) {
        FormatFlag.printJson(report, out);
      }
      if (obstacle.isPresent()) {
        throw CommandErrors.failure(
            "the %s to Kubernetes %s %s; nothing was changed"
                .formatted(action, target, obstacle.get()));
      }
      return ExitStatus.CLEAN;
    }
  }

  private static Optional<String> obstacle(VersionChangeResult change, boolean failsOnWarnings) {
    if (!change.blockers().orElse(List.of()).isEmpty()) {
      return Optional.of("is blocked");
    }
    return failsOnWarnings && !change.warnings().orElse(List.of()).isEmpty()
        ? Optional.of("has warnings, and " + FAIL_ON_WARNINGS.name() + " is set")
        : Optional.empty();
  }

  private static void printResult(ObjectValue result, boolean isJson, PrintStream out)
      throws SpiException {
    if (isJson) {
      FormatFlag.printJson(result, out);
    } else {
      VersionChangeText.printResult(ApiResponse.bind(result, VersionChangeResult.class), out);
    }
  }

  /// Accepts no word such as `latest`, whose meaning could change between two runs.
  private static String target(Arguments arguments) throws ConfigurationException {
    String text = arguments.get(VERSION.name());
    Matcher version = MINOR.matcher(text);
    if (!version.matches()) {
      throw new ConfigurationException(
          VERSION.name(), FieldError.quote(text) + " is not a Kubernetes version such as 1.37");
    }
    return version.group(1);
  }

  private static String query(Arguments arguments) throws ConfigurationException {
    return VersionChangeHandler.IGNORE_KUBELET_SKEW
        + "="
        + arguments.isTrue(IGNORE_KUBELET_SKEW.name())
        + arguments.list(IGNORE_SERVER.name()).stream()
            .map(name -> "&" + parameter(VersionChangeHandler.IGNORE_SERVER, name))
            .collect(Collectors.joining());
  }

  private static String parameter(String name, String value) {
    return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  private static Scan scanObjects(ApiClient client, String target, boolean ignoresObjects)
      throws SpiException {
    CompatibilityFindings findings =
        CompatibilityFindings.collect(
            position -> {
              String query = parameter(VersionChangeHandler.CONTINUE, position);
              ObjectValue json = objectOf(client.get(PATH + "/objects/" + target + "?" + query));
              return ApiResponse.bind(json, CompatibilityFindings.Part.class);
            });
    return new Scan(
        findings.summary(),
        findings.warnings(),
        ignoresObjects
            ? List.of()
            : findings.blockers("fix that, or pass " + IGNORE_OBJECTS.name()));
  }

  private static ObjectValue objectOf(ApiResponse response) throws SpiException {
    if (response.status() == NOT_FOUND) {
      throw CommandErrors.failure(
          "the server cannot change its Kubernetes version: it is store-only");
    }
    return response.object();
  }
}
