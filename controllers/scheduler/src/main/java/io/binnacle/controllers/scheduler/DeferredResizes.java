package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodParser;
import io.binnacle.controllers.scheduler.framework.Diagnosis;
import io.binnacle.controllers.scheduler.framework.Filters;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.framework.Trial;
import io.binnacle.controllers.scheduler.plugins.NodeResourcesFit;
import io.binnacle.controllers.scheduler.preemption.Preemption;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Makes room for pods whose kubelet has deferred their resize, by preempting pods on the same
/// node. A resize that fits gets a condition, after which only the kubelet decides about it. Not
/// thread-safe.
final class DeferredResizes {
  static final String EVALUATED = "SchedulerEvaluationCompleted";
  static final String REASON = "DeferredPodResize";

  private final Map<String, Profile> profiles;
  private final Cluster cluster;
  private final PodParser parser;

  /// The pods with a deferred resize, whichever scheduler they name, by their nodes and uids.
  private final Map<String, Map<String, Pod>> byNode = new HashMap<>();

  /// The pods that must be evaluated, because they or their nodes have changed.
  private final SequencedMap<String, Pod> due = new LinkedHashMap<>();

  DeferredResizes(Map<String, Profile> profiles, Cluster cluster, PodParser parser) {
    this.profiles = profiles;
    this.cluster = cluster;
    this.parser = parser;
  }

  static boolean isDeferred(Pod pod) {
    return Conditions.find(pod, "PodResizePending")
            .filter(condition -> condition.reason().equals("Deferred"))
            .isPresent()
        && !pod.spec().nodeName().isEmpty()
        && !Pods.hasEnded(pod);
  }

  /// Must be called after the cluster has applied the change.
  void apply(ObjectChange change) {
    if (change.resource().equals(Node.TYPE.resource())) {
      change.after().map(Node::of).map(Node::name).ifPresent(this::retryOn);
    } else if (change.resource().equals(Pod.TYPE.resource())) {
      Optional<Pod> before = change.before().filter(_ -> !byNode.isEmpty()).map(Pod::of);
      before.ifPresent(this::forget);
      change.after().map(Pod::of).filter(DeferredResizes::isDeferred).ifPresent(this::remember);
      before.ifPresent(pod -> retryOn(pod.spec().nodeName()));
    }
  }

  private void remember(Pod pod) {
    byNode.computeIfAbsent(pod.spec().nodeName(), _ -> new HashMap<>()).put(pod.uid(), pod);
    retryOn(pod.spec().nodeName());
  }

  private void forget(Pod pod) {
    due.remove(pod.uid());
    byNode.computeIfPresent(
        pod.spec().nodeName(),
        (_, pods) -> {
          pods.remove(pod.uid());
          return pods.isEmpty() ? null : pods;
        });
  }

  void retryOn(String node) {
    byNode.getOrDefault(node, Map.of()).values().stream()
        .filter(this::needsEvaluation)
        .sorted(Comparator.comparingLong(pod -> -pod.spec().priority().orElse(0).longValue()))
        .forEach(pod -> due.put(pod.uid(), pod));
  }

  private boolean needsEvaluation(Pod pod) {
    return profiles.containsKey(pod.spec().schedulerName())
        && !pod.isBeingDeleted()
        && Conditions.find(pod, EVALUATED)
            .filter(
                condition ->
                    condition.reason().equals(REASON)
                        && condition.observedGeneration() == pod.metadata().generation())
            .isEmpty();
  }

  boolean isEmpty() {
    return byNode.isEmpty();
  }

  boolean hasNext() {
    return !due.isEmpty();
  }

  /// Evaluates one resize; empty if none is due.
  Optional<Step> next() {
    while (hasNext()) {
      PodInfo pod = parser.assigned(due.pollFirstEntry().getValue());
      Optional<NodeInfo> node = cluster.node(pod.node());
      if (node.isPresent()) {
        return Optional.of(evaluate(pod, node.get()));
      }
    }
    return Optional.empty();
  }

  private Step evaluate(PodInfo pod, NodeInfo node) {
    Profile profile = Objects.requireNonNull(profiles.get(pod.schedulerName()));
    Trial trial = new Trial(pod, withoutDeferredGrowth(pod, node), resourceFilters(pod, profile));
    Optional<Rejection> rejection =
        node.node().object().spec().podPreemptionPolicy().disableResizePreemption().isEmpty()
            ? trial.check(cluster)
            : Optional.of(Rejection.unresolvable("node had resize preemption disabled"));
    if (rejection.isEmpty()) {
      return new Step.FinishResize(pod);
    }
    String shortage = Diagnosis.messageForOneNode(rejection.get());
    return profile.postFilters().stream()
        .filter(Preemption.class::isInstance)
        .map(Preemption.class::cast)
        .findFirst()
        .map(preemption -> preemption.forResize(trial, rejection.get(), cluster))
        .map(
            result ->
                new Step.DelayResize(pod, shortage + " " + result.message(), result.victims()))
        .orElse(new Step.DelayResize(pod, shortage, List.of()));
  }

  /// Returns the node without the pod, and with what the other deferred pods have been given.
  private NodeInfo withoutDeferredGrowth(PodInfo pod, NodeInfo node) {
    Map<String, Pod> deferred = byNode.getOrDefault(node.name(), Map.of());
    NodeInfo result = node;
    for (PodInfo other : node.pods()) {
      Pod whole = deferred.get(other.uid());
      if (whole != null) {
        result = result.without(other);
        result = other.isSame(pod) ? result : result.with(parser.assigned(asNeverResized(whole)));
      }
    }
    return result;
  }

  /// A pod whose resize is infeasible counts with the resources that it has.
  private static Pod asNeverResized(Pod pod) {
    return pod.withStatus(
        status ->
            status.withConditions(
                List.of(
                    PodCondition.of(
                        Conditions.of("PodResizePending", true, "Infeasible", "").json()))));
  }

  /// All other constraints were met when the pod got its node.
  private Filters resourceFilters(PodInfo pod, Profile profile) {
    List<Filters.Named> filters = new ArrayList<>();
    for (SchedulingPlugin plugin : profile.filters()) {
      if (plugin instanceof NodeResourcesFit
          && plugin.preFilter(pod, cluster)
              instanceof PreFilterResult.Filter(NodeFilter filter, var _)) {
        filters.add(new Filters.Named(plugin.name(), filter));
      }
    }
    return new Filters(Optional.empty(), filters, Optional.empty(), Set.of());
  }
}
