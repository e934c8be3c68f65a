package io.binnacle.cli.command.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Diagnosis;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.json.Json;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The problems of the dashboard's overview, for `doctor --workloads`.
///
/// @param overview the server's response, which is not a stable API, unlike [#toJson]
/// @param namespace empty for all namespaces
/// @param webhooks the failing ones, which the overview adds from the server's diagnosis; empty if
///   the user may not read that
record WorkloadReport(Overview overview, String namespace, Optional<List<Problem>> webhooks) {
  private static final String PATH = "/binnacle/ui/api/problems";
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final String INDENT = " ".repeat(10);

  record Overview(
      List<Problem> problems,
      long omitted,
      long startingPods,
      Optional<Counts> workloads,
      Optional<Counts> pods,
      List<String> forbidden) {}

  record Counts(long ok, long info, long warning, long error) {
    long total() {
      return ok + info + warning + error;
    }
  }

  /// The output has a `severity` in place of the server's `level` and `state`.
  @JsonPropertyOrder("severity")
  @JsonIgnoreProperties(
      value = {"level", "state"},
      allowSetters = true)
  record Problem(
      String level,
      String state,
      String reason,
      String message,
      Optional<String> since,
      ObjectValue object,
      long objects,
      Optional<Affected> affected,
      long restarts,
      List<Problem> examples) {
    @JsonProperty
    Severity severity() {
      return level.equals("error") ? Severity.CRITICAL : Severity.WARNING;
    }
  }

  record Affected(long count, ObjectValue example) {}

  record Output(
      String result,
      List<Problem> problems,
      long omitted,
      long startingPods,
      List<String> notChecked) {}

  /// @param namespace a valid name, or empty
  static WorkloadReport request(ApiClient client, String namespace) throws ClientException {
    return of(client.get(PATH + "?namespace=" + namespace), namespace)
        .withWebhooks(client.get(Doctor.PATH));
  }

  WorkloadReport withWebhooks(ApiResponse diagnosis) throws ClientException {
    if (!diagnosis.succeeded()) {
      return this;
    }
    // Each server reports its own calls, and only the responding one has their error.
    Map<String, Problem> byMessage = new LinkedHashMap<>();
    for (Finding finding : diagnosis.as(Diagnosis.class).problems()) {
      if (finding.check().equals(Check.WEBHOOK.id())
          && finding.object().isPresent()
          && (finding.cause().isPresent() || !byMessage.containsKey(finding.message()))) {
        byMessage.put(finding.message(), failingWebhook(finding, finding.object().get()));
      }
    }
    return new WorkloadReport(overview, namespace, Optional.of(List.copyOf(byMessage.values())));
  }

  private static Problem failingWebhook(Finding finding, Finding.ObjectReference configuration) {
    String kind = configuration.kind();
    return new Problem(
        finding.severity() == Severity.CRITICAL ? "error" : "warning",
        /* state= */ "",
        "FailingWebhook",
        finding.message() + finding.cause().map(cause -> ": " + cause).orElse(""),
        /* since= */ Optional.empty(),
        ObjectValue.builder()
            .put("resource", kind.toLowerCase(Locale.ROOT) + "s.admissionregistration.k8s.io")
            .put("kind", kind)
            .put("namespace", "")
            .put("name", configuration.name())
            .build(),
        /* objects= */ 1,
        /* affected= */ Optional.empty(),
        /* restarts= */ 0,
        /* examples= */ List.of());
  }

  /// @throws ClientException if the response does not show whether the Pods have problems
  static WorkloadReport of(ApiResponse response, String namespace) throws ClientException {
    if (response.status() == NOT_FOUND && response.message().startsWith("namespaces ")) {
      throw new ClientException(
          "cannot check workloads: " + TerminalText.plain(response.message()));
    }
    // Servers that have the path let every authenticated user read it.
    boolean isUnknown = response.status() == NOT_FOUND || response.status() == FORBIDDEN;
    if (isUnknown || !response.object().has("problems")) {
      throw new ClientException(
          "cannot check workloads: --workloads needs an authenticated user, and a Binnacle server"
              + (isUnknown ? " (" + TerminalText.plain(response.message()) + ")" : ""));
    }
    WorkloadReport report =
        new WorkloadReport(response.as(Overview.class), namespace, Optional.empty());
    if (report.notChecked().contains("pods")) {
      throw new ClientException(
          "cannot check workloads: you may not list Pods in "
              + report.scope()
              + "; select a namespace in which you may with --namespace");
    }
    return report;
  }

  /// A webhook comes before other problems of its severity, because it can cause them.
  private List<Problem> problems() {
    return Stream.concat(webhooks.orElse(List.of()).stream(), overview.problems().stream())
        .sorted(Comparator.comparing(Problem::severity).reversed())
        .toList();
  }

  private List<String> notChecked() {
    return overview.forbidden();
  }

  private String scope() {
    return namespace.isEmpty() ? "all namespaces" : "namespace " + namespace;
  }

  /// Returns the severity of the worst problem; empty if there is none.
  Optional<Severity> worst() {
    return problems().stream().map(Problem::severity).max(Severity::compareTo);
  }

  /// Whether there is no problem, but there may be one where the user cannot look.
  boolean isOnlyIncomplete() {
    return worst().isEmpty() && (!notChecked().isEmpty() || webhooks.isEmpty());
  }

  ObjectValue toJson() {
    String result = worst().map(Severity::id).orElse(isOnlyIncomplete() ? "incomplete" : "ok");
    List<String> missed =
        Stream.concat(notChecked().stream(), Stream.of("webhooks").filter(_ -> webhooks.isEmpty()))
            .toList();
    return Json.tree(
        new Output(result, problems(), overview.omitted(), overview.startingPods(), missed));
  }

  /// Returns the text for a terminal.
  List<String> lines(Instant now) {
    List<String> lines = new ArrayList<>();
    for (Problem problem : problems()) {
      lines.add("%-9s %s".formatted(problem.severity().name(), heading(problem, now)));
      if (!problem.message().isEmpty()) {
        lines.add(INDENT + problem.message());
      }
      List<Problem> examples = problem.examples();
      examples.forEach(
          each -> lines.add(INDENT + "- " + name(each.object()) + ": " + each.message()));
      if (examples.isEmpty() && problem.affected().isPresent()) {
        lines.add(INDENT + "see: " + name(problem.affected().get().example()));
      }
    }
    if (!notChecked().isEmpty()) {
      lines.add("not checked, because you may not list them: " + String.join(", ", notChecked()));
    }
    if (webhooks.isEmpty()) {
      lines.add("webhooks are not checked, because you cannot get " + Doctor.PATH);
    }
    lines.add(summary());
    return lines.stream().map(TerminalText::plain).toList();
  }

  private static String heading(Problem problem, Instant now) {
    long objects = problem.objects();
    long restarts = problem.restarts();
    List<String> details =
        Stream.of(
                problem.affected().map(some -> counted(some.count(), kind(some.example()))),
                Optional.of(problem.state()).filter(state -> !state.isEmpty()),
                Optional.of(counted(restarts, "restart")).filter(_ -> restarts > 0),
                problem
                    .since()
                    .flatMap(HumanDuration::parseTimestamp)
                    .filter(now::isAfter)
                    .map(since -> "for " + HumanDuration.format(Duration.between(since, now))))
            .flatMap(Optional::stream)
            .toList();
    return problem.reason()
        + ": "
        + (objects > 1 ? counted(objects, kind(problem.object())) : name(problem.object()))
        + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
  }

  private String summary() {
    long critical =
        problems().stream().filter(each -> each.severity() == Severity.CRITICAL).count();
    long omitted = overview.omitted();
    long starting = overview.startingPods();
    return "checked %s and %s in %s: %s%s%s"
        .formatted(
            counted(overview.workloads().map(Counts::total).orElse(0L), "workload"),
            counted(overview.pods().map(Counts::total).orElse(0L), "Pod"),
            scope(),
            problems().isEmpty()
                ? "no problems"
                : critical + " critical, " + counted(problems().size() - critical, "warning"),
            omitted > 0 ? ", " + omitted + " more not listed" : "",
            starting > 0 ? "; " + counted(starting, "Pod") + " still starting" : "");
  }

  /// Returns a name such as `Deployment shop/web`.
  private static String name(ObjectValue reference) {
    String namespace = reference.text("namespace").orElse("");
    return kind(reference)
        + " "
        + (namespace.isEmpty() ? "" : namespace + "/")
        + reference.text("name").orElse("");
  }

  private static String kind(ObjectValue reference) {
    return reference.text("kind").orElse("");
  }

  private static String counted(long count, String noun) {
    if (count == 1) {
      return "1 " + noun;
    }
    return count
        + " "
        + noun.replaceFirst("([^aeiou])y$", "$1ie").replaceFirst("(s|x|ch|sh)$", "$1e")
        + "s";
  }
}
