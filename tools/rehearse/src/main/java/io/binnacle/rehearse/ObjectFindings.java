package io.binnacle.rehearse;

import io.binnacle.dashboard.problems.ProblemReport;
import io.binnacle.explore.state.ObjectName;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.admissionregistration.v1.MutatingWebhookConfiguration;
import io.binnacle.views.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.binnacle.views.core.v1.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the consequences for objects other than workloads.
record ObjectFindings(Outcome outcome) {

  static String describe(ProblemReport problem) {
    return problem.message().isEmpty()
        ? problem.reason()
        : problem.reason() + ": " + problem.message();
  }

  /// Returns the Services that no longer reach Pods which are still ready, and the webhooks that
  /// reject every request because their Service has no Pods.
  List<Finding> lostRoutes() {
    List<Finding> findings = new ArrayList<>();
    for (Service service : outcome.copy().list(Service.TYPE)) {
      outcome.before().backendsOf(service.key()).stream()
          .filter(
              workload ->
                  hasLostBackends(service.key()) && outcome.after().count(workload).ready() > 0)
          .filter(_ -> !service.spec().selector().isEmpty())
          .findFirst()
          .map(workload -> "it no longer selects the Pods of " + workload + ", nor any others")
          .ifPresent(
              cause ->
                  findings.add(Finding.harm(Finding.Effect.DOWN, Names.of(service.json()), cause)));
    }
    for (var type :
        List.of(MutatingWebhookConfiguration.TYPE, ValidatingWebhookConfiguration.TYPE)) {
      for (ObjectValue configuration : outcome.copy().list(type.resource())) {
        configuration.objects("webhooks").stream()
            .filter(webhook -> webhook.hasTextAt("Fail", "failurePolicy"))
            .flatMap(webhook -> webhook.object("clientConfig", "service").stream())
            .map(
                service ->
                    new ObjectKey(
                        service.text("namespace").orElse(""), service.text("name").orElse("")))
            .filter(this::hasLostBackends)
            .findFirst()
            .map("its Service %s has no ready Pod, so the requests that it matches fail"::formatted)
            .ifPresent(
                cause ->
                    findings.add(
                        Finding.harm(Finding.Effect.DOWN, Names.of(configuration), cause)));
      }
    }
    return findings;
  }

  private boolean hasLostBackends(ObjectKey service) {
    return !outcome.before().backendsOf(service).isEmpty()
        && outcome.after().backendsOf(service).isEmpty();
  }

  /// Returns the new problems of the objects that nothing else explains.
  List<Finding> newProblems(Predicate<ObjectName> isExplained) {
    Set<ObjectName> written =
        outcome.commandWrites().stream()
            .map(write -> Names.plain(write.object()))
            .collect(Collectors.toSet());
    List<Finding> findings = new ArrayList<>();
    for (ObjectName subject : outcome.after().problems().keySet()) {
      outcome.after().newProblems(subject, outcome.before()).stream()
          // Only the command can fail a Node, and a Service loses its Pods with their workload.
          .filter(_ -> !subject.qualifiedKind().equals("Node") && !isExplained.test(subject))
          .filter(problem -> written.contains(subject) || !problem.reason().matches("No\\w+Pods"))
          .findFirst()
          .ifPresent(
              problem -> {
                boolean isStuck = problem.reason().equals("Terminating");
                findings.add(
                    Finding.harm(
                        isStuck ? Finding.Effect.BLOCKED : Finding.Effect.DEGRADED,
                        subject,
                        describe(problem)));
              });
    }
    return findings;
  }

  /// Returns what the command has created and changed, without any values.
  List<Finding> writes() {
    Map<ObjectName, Set<String>> fields = new LinkedHashMap<>();
    for (ObjectWrite write : outcome.commandWrites()) {
      boolean exists =
          outcome.changes().changed().getOrDefault(write.object(), Optional.empty()).isPresent();
      if (exists && !outcome.changes().isTerminating(write.object())) {
        fields.computeIfAbsent(write.object(), _ -> new LinkedHashSet<>()).addAll(write.fields());
      }
    }
    List<Finding> findings = new ArrayList<>();
    fields.forEach(
        (name, paths) ->
            findings.add(
                outcome.changes().originals().containsKey(name)
                    ? Finding.note(
                        Finding.Effect.CHANGED,
                        Names.plain(name),
                        paths.isEmpty() ? "deleted and created again" : String.join(", ", paths))
                    : Finding.note(Finding.Effect.CREATED, Names.plain(name), "by the command")));
    return findings;
  }
}
