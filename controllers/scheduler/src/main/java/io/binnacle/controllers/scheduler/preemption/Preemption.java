package io.binnacle.controllers.scheduler.preemption;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Decision;
import io.binnacle.controllers.scheduler.framework.Diagnosis;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.Trial;
import io.binnacle.controllers.scheduler.framework.Victims;
import io.binnacle.controllers.scheduler.preemption.VictimSelection.Selection;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Finds the nodes on which a pod can run after the eviction of pods with a lower priority.
public record Preemption(
    TypedInformer<PodDisruptionBudget> budgets, RandomGenerator random, KubernetesVersion version)
    implements PostFilter {
  static final String POLICY_NEVER = "not eligible due to preemptionPolicy=Never.";

  private static final String PREFIX = "preemption: ";

  /// The number of candidates after which the search ends, in percent of the nodes, but at least
  /// `MIN_CANDIDATES`.
  private static final int CANDIDATES_PERCENTAGE = 10;

  private static final int MIN_CANDIDATES = 100;
  private static final Rejection NOT_HELPFUL =
      Rejection.unresolvable("Preemption is not helpful for scheduling");

  @Override
  public Result postFilter(PodInfo pod, Decision.Unschedulable failure, Cluster cluster) {
    Optional<String> ineligibility = ineligibility(pod, failure.diagnosis(), cluster);
    if (ineligibility.isPresent()) {
      return new Result.Fails(PREFIX + ineligibility.get(), /* endsNomination= */ false);
    }
    List<NodeInfo> nodes = new ArrayList<>();
    for (NodeInfo node : cluster.nodes()) {
      if (failure
          .diagnosis()
          .rejectionOf(node.name())
          .filter(rejection -> !rejection.isUnresolvable())
          .isPresent()) {
        nodes.add(node);
      }
    }
    VictimSelection selection = selection(cluster);
    int maxCandidates = Math.max(nodes.size() * CANDIDATES_PERCENTAGE / 100, MIN_CANDIDATES);
    int start = nodes.isEmpty() ? 0 : random.nextInt(nodes.size());
    List<Victims> candidates = new ArrayList<>();
    Map<String, Rejection> rejections = new HashMap<>();
    for (int i = 0; i < nodes.size() && !isEnough(candidates, maxCandidates); i++) {
      NodeInfo node = nodes.get((start + i) % nodes.size());
      switch (selection.select(new Trial(pod, node, failure.filters()))) {
        case Selection.Found(Victims victims) -> candidates.add(victims);
        case Selection.Impossible(Rejection rejection) -> rejections.put(node.name(), rejection);
      }
    }
    return candidates.isEmpty()
        ? new Result.Fails(PREFIX + message(rejections, cluster), /* endsNomination= */ true)
        : new Result.Preempts(candidates, this::describe);
  }

  /// @param message continues the message about the node's shortage
  /// @param victims empty if preemption does not help now
  public record ResizeResult(String message, List<PodInfo> victims) {}

  /// Finds the victims for a pod that grows on its node.
  public ResizeResult forResize(Trial trial, Rejection rejection, Cluster cluster) {
    PodInfo pod = trial.pod();
    if (neverPreempts(pod)) {
      return new ResizeResult(PREFIX + POLICY_NEVER, List.of());
    }
    if (awaitsVictims(pod.withNominatedNode(pod.node()), cluster)) {
      return new ResizeResult(
          PREFIX + "not eligible due to a terminating pod on the assigned node.", List.of());
    }
    Selection selection =
        rejection.isUnresolvable()
            ? new Selection.Impossible(NOT_HELPFUL)
            : selection(cluster).select(trial);
    return switch (selection) {
      case Selection.Found(Victims victims) ->
          new ResizeResult(
              PREFIX
                  + "found potential victims for pod resize on node %s, preempting %d victims"
                      .formatted(victims.node(), victims.pods().size()),
              victims.pods());
      case Selection.Impossible(Rejection why) ->
          new ResizeResult(PREFIX + Diagnosis.messageForOneNode(why), List.of());
    };
  }

  VictimSelection selection(Cluster cluster) {
    return new VictimSelection(cluster, new DisruptionBudgets(budgets.list(), version));
  }

  private String describe(Victims victims) {
    return VersionChange.PREEMPTION_PLACEMENT_MESSAGE.isIn(version)
        ? PREFIX
            + "found a potential placement for pod on node %s, preempting %d victims"
                .formatted(victims.node(), victims.pods().size())
        : "";
  }

  /// Whether there are enough candidates, and at least one violates no PodDisruptionBudget.
  private static boolean isEnough(List<Victims> candidates, int maxCandidates) {
    return candidates.size() >= maxCandidates
        && candidates.stream().anyMatch(victims -> victims.violations() == 0);
  }

  /// Returns why no pods may be evicted for this one.
  private static Optional<String> ineligibility(PodInfo pod, Diagnosis diagnosis, Cluster cluster) {
    if (neverPreempts(pod)) {
      return Optional.of(POLICY_NEVER);
    }
    boolean isUnresolvable =
        diagnosis.rejectionOf(pod.nominatedNode()).filter(Rejection::isUnresolvable).isPresent();
    return !isUnresolvable && awaitsVictims(pod, cluster)
        ? Optional.of("not eligible due to a terminating pod on the nominated node.")
        : Optional.empty();
  }

  static boolean neverPreempts(PodInfo pod) {
    return pod.object().spec().preemptionPolicy().orElse("").equals("Never");
  }

  /// Whether the victims of a preemption are still terminating on a pod's nominated node.
  static boolean awaitsVictims(PodInfo pod, Cluster cluster) {
    return cluster.node(pod.nominatedNode()).stream()
        .flatMap(node -> node.pods().stream())
        .filter(Preemption::isBeingPreempted)
        .anyMatch(other -> DisruptionUnit.priorityOf(other, cluster) < pod.priority());
  }

  private static boolean isBeingPreempted(PodInfo other) {
    return other.isBeingDeleted()
        && Conditions.isTrue(other.object(), "DisruptionTarget")
        && Conditions.find(other.object(), "DisruptionTarget")
            .filter(condition -> condition.reason().equals("PreemptionByScheduler"))
            .isPresent();
  }

  private static String message(Map<String, Rejection> rejections, Cluster cluster) {
    return new Diagnosis(
            cluster.size(), Optional.empty(), rejections, Optional.of(NOT_HELPFUL), Set.of())
        .message();
  }
}
