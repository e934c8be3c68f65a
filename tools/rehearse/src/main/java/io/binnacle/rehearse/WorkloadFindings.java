package io.binnacle.rehearse;

import io.binnacle.dashboard.problems.ProblemReport;
import io.binnacle.explore.state.ObjectName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares each workload that exists after a change with what it was before.
final class WorkloadFindings {
  private static final Pattern LACKS_CAPACITY =
      Pattern.compile(
          "Insufficient |Too many pods|didn't match|didn't have free ports|volume count|no nodes available");

  private final Outcome outcome;
  private final Set<String> missing;
  private final Snapshot before;
  private final Snapshot after;
  private final Map<ObjectName, List<String>> blockedEvictions = new HashMap<>();
  private final Set<ObjectName> explained = new HashSet<>();
  private final List<Finding> findings = new ArrayList<>();

  /// @param missing the resources of which the copy cannot tell what exists
  WorkloadFindings(Outcome outcome, Set<String> missing) {
    this.missing = missing;
    this.outcome = outcome;
    this.before = outcome.before();
    this.after = outcome.after();
    outcome
        .copy()
        .evictions()
        .blocked()
        .forEach(
            (key, reason) ->
                Optional.ofNullable(after.states().get(key))
                    .filter(PodState::isActive)
                    .ifPresent(
                        pod ->
                            blockedEvictions
                                .computeIfAbsent(after.workloadOf(pod), _ -> new ArrayList<>())
                                .add(reason)));
    Stream.concat(after.workloads().keySet().stream(), blockedEvictions.keySet().stream())
        .distinct()
        .forEach(this::examine);
  }

  List<Finding> all() {
    return findings;
  }

  /// Whether the problems of an object were judged as those of a workload.
  boolean explains(ObjectName subject) {
    return explained.contains(subject);
  }

  private void examine(ObjectName workload) {
    Disruptions.History history = outcome.disruptions().of(workload);
    Finding.Pods pods =
        new Finding.Pods(before.count(workload), after.count(workload), history.lowest());
    boolean hasCounts = pods.before().desired() + pods.after().desired() > 0;
    List<Finding> own = new ArrayList<>();
    List<String> refusals = blockedEvictions.getOrDefault(workload, List.of());
    if (!refusals.isEmpty()) {
      own.add(
          Finding.harm(
              Finding.Effect.BLOCKED,
              workload,
              "cannot evict %s: %s".formatted(Names.pods(refusals.size()), refusals.getFirst())));
    }
    Long preempted = history.losses().get(Disruptions.Loss.PREEMPTED);
    if (preempted != null) {
      own.add(
          Finding.harm(
              Finding.Effect.PREEMPTED,
              workload,
              Names.pods(preempted) + " " + Disruptions.Loss.PREEMPTED.phrase));
    }
    harm(workload, pods, history).ifPresent(own::add);
    if (own.isEmpty()) {
      harmlessChange(workload, pods, history).ifPresent(own::add);
    }
    own.forEach(finding -> findings.add(hasCounts ? finding.with(pods) : finding));
  }

  private Optional<Finding> harm(
      ObjectName workload, Finding.Pods pods, Disruptions.History history) {
    ObjectName subject = subjectOfProblems(workload, history);
    explained.add(subject);
    Optional<ProblemReport> problem = after.newProblems(subject, before).stream().findFirst();
    if (awaitsOtherScheduler(workload, history) || awaitsWhatWasNotCopied(workload)) {
      return Optional.empty();
    }
    String cause =
        problem.map(ObjectFindings::describe).orElseGet(() -> causeOf(workload, subject));
    boolean mayGetNodes = history.hasNewPods() && mayGetNodes(workload, cause);
    int ready = pods.after().ready();
    if (ready < Math.min(pods.before().ready(), pods.after().desired())) {
      return Optional.of(
          Finding.harm(
              ready == 0 ? Finding.Effect.DOWN : Finding.Effect.DEGRADED, workload, cause));
    }
    if (problem.isPresent() && !mayGetNodes && !isOnFailedNode(workload)) {
      boolean isRejected = problem.get().reason().equals("FailedCreate");
      return Optional.of(
          Finding.harm(
              isRejected ? Finding.Effect.REJECTED : Finding.Effect.BLOCKED, workload, cause));
    }
    return history
        .outage()
        .filter(_ -> pods.before().ready() > 0 && pods.after().desired() > 0)
        .map(
            loss ->
                Finding.harm(
                    Finding.Effect.DOWN,
                    workload,
                    "for a while, after its last ready Pod was " + loss.phrase));
  }

  /// Problems are reported for the top owner, which may be a CronJob or a custom resource. They
  /// count for a workload only if its Pods have changed.
  private ObjectName subjectOfProblems(ObjectName workload, Disruptions.History history) {
    return Optional.ofNullable(after.workloads().get(workload))
        .flatMap(Names::controllerOf)
        .filter(_ -> history.hasNewPods() || !history.losses().isEmpty())
        .orElse(workload);
  }

  private String causeOf(ObjectName workload, ObjectName subject) {
    return failedNodeOf(workload)
        .map(node -> "Node " + node + " is not ready")
        .or(
            () ->
                after.problems().getOrDefault(subject, List.of()).stream()
                    .findFirst()
                    .map(ObjectFindings::describe))
        .orElse("its Pods do not become ready");
  }

  private Optional<String> failedNodeOf(ObjectName workload) {
    return after.podsOf(workload).stream()
        .map(pod -> pod.spec().nodeName())
        .filter(node -> !node.isEmpty() && !after.isNodeReady(node) && before.isNodeReady(node))
        .findFirst();
  }

  /// Whether a workload that has lost no ready Pod has a new problem only because a node has
  /// failed.
  private boolean isOnFailedNode(ObjectName workload) {
    return failedNodeOf(workload).isPresent()
        && before.count(workload).ready() < before.count(workload).desired();
  }

  private boolean awaitsOtherScheduler(ObjectName workload, Disruptions.History history) {
    Optional<String> scheduler =
        after.podsOf(workload).stream()
            .filter(pod -> history.hasNewPods() && pod.spec().nodeName().isEmpty())
            .map(pod -> pod.spec().schedulerName())
            .filter(name -> !name.equals("default-scheduler"))
            .findFirst();
    scheduler.ifPresent(
        name ->
            outcome
                .copy()
                .unknowns()
                .add(Unknown.Type.OPERATOR, name, "must schedule the Pods of " + workload));
    return scheduler.isPresent();
  }

  private boolean awaitsWhatWasNotCopied(ObjectName workload) {
    return after.unresolvedReferences(workload).stream()
        .anyMatch(reference -> missing.contains(reference.type().resource().qualifiedResource()));
  }

  private boolean mayGetNodes(ObjectName workload, String cause) {
    Optional<String> autoscaler =
        outcome
            .nodeAutoscaler()
            .filter(_ -> cause.startsWith("Unschedulable") && LACKS_CAPACITY.matcher(cause).find());
    autoscaler.ifPresent(
        name ->
            outcome
                .copy()
                .unknowns()
                .add(Unknown.Type.AUTOSCALER, name, "may add nodes for the Pods of " + workload));
    return autoscaler.isPresent();
  }

  private Optional<Finding> harmlessChange(
      ObjectName workload, Finding.Pods pods, Disruptions.History history) {
    if (!before.workloads().containsKey(workload)) {
      return Optional.empty();
    }
    Map<Disruptions.Loss, Long> losses = history.losses();
    if (history.hasNewPods() && !losses.isEmpty()) {
      String causes =
          losses.entrySet().stream()
              .map(loss -> Names.pods(loss.getValue()) + " " + loss.getKey().phrase)
              .collect(Collectors.joining(", "));
      return Optional.of(Finding.note(Finding.Effect.RESTARTED, workload, causes));
    }
    int change = pods.after().desired() - pods.before().desired();
    return change == 0 || workload.kind().equals("Pod")
        ? Optional.empty()
        : Optional.of(
            Finding.note(
                Finding.Effect.SCALED,
                workload,
                Names.pods(Math.abs(change)) + (change > 0 ? " more" : " less")));
  }
}
