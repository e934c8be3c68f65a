package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.scheduler.cluster.AffinityTerm;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.ExistingAffinityTerms;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodSelector;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.plugins.TopologyCounts.Domain;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Places pods by their affinity and anti-affinity to other pods.
///
/// @param requirementWeight the weight of another pod's required affinity to the waiting pod
///   (`hardPodAffinityWeight`)
/// @param ignoresExistingPods whether a pod without preferred terms of its own is scored without
///   the terms of other pods (`ignorePreferredTermsOfExistingPods`)
public record InterPodAffinity(
    TypedInformer<Namespace> namespaces, int requirementWeight, boolean ignoresExistingPods)
    implements SchedulingPlugin {
  @Override
  public String name() {
    return "InterPodAffinity";
  }

  private ObjectValue namespaceLabels(PodInfo pod) {
    return namespaces
        .get("", pod.namespace())
        .map(namespace -> namespace.labels().json())
        .orElse(ObjectValue.empty());
  }

  private List<PodSelector> selectors(List<AffinityTerm> terms) {
    return terms.stream().map(term -> term.podSelector(namespaces)).toList();
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    List<AffinityTerm> required = pod.affinity().required();
    List<AffinityTerm> anti = pod.affinity().requiredAnti();
    if (required.isEmpty() && anti.isEmpty() && cluster.affinityTerms().isEmpty()) {
      return PreFilterResult.skip();
    }
    ObjectValue labels = namespaceLabels(pod);
    Map<Domain, Integer> existing = objectors(pod, labels, cluster);
    if (required.isEmpty() && anti.isEmpty() && existing.isEmpty()) {
      return PreFilterResult.skip();
    }
    List<PodSelector> affinitySelectors = selectors(required);
    Map<Domain, Integer> affinity = new HashMap<>();
    if (!affinitySelectors.isEmpty()) {
      Map<String, Integer> byNode =
          cluster.podsByNode(affinitySelectors, /* includesTerminating= */ true);
      required.forEach(term -> TopologyCounts.add(byNode, term.topologyKey(), cluster, affinity));
    }
    List<PodSelector> antiAffinitySelectors = selectors(anti);
    Map<Domain, Integer> antiAffinity = new HashMap<>();
    for (int i = 0; i < antiAffinitySelectors.size(); i++) {
      TopologyCounts.add(
          cluster.podsByNode(
              List.of(antiAffinitySelectors.get(i)), /* includesTerminating= */ true),
          anti.get(i).topologyKey(),
          cluster,
          antiAffinity);
    }
    return PreFilterResult.filter(
        new InterPodAffinityFilter(
            pod,
            labels,
            affinitySelectors,
            antiAffinitySelectors,
            TopologyCounts.of(affinity),
            TopologyCounts.of(antiAffinity),
            TopologyCounts.of(existing)));
  }

  /// Counts the pods by domain whose required anti-affinity excludes the waiting pod.
  private static Map<Domain, Integer> objectors(
      PodInfo pod, ObjectValue namespaceLabels, Cluster cluster) {
    Map<Domain, Integer> existing = new HashMap<>();
    for (ExistingAffinityTerms.Match match :
        cluster.affinityTerms().selecting(pod, namespaceLabels)) {
      if (match.kind() == ExistingAffinityTerms.Kind.REQUIRED_ANTI) {
        TopologyCounts.add(match.byNode(), match.term().topologyKey(), cluster, existing);
      }
    }
    return existing;
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    if (!pod.affinity().hasPreferences()
        && (ignoresExistingPods || cluster.affinityTerms().isEmpty())) {
      return Optional.empty();
    }
    AffinityScores scores = new AffinityScores(cluster);
    for (AffinityTerm term : pod.affinity().preferred()) {
      scores.add(term, selectedByNode(term, cluster), term.weight());
    }
    for (AffinityTerm term : pod.affinity().preferredAnti()) {
      scores.add(term, selectedByNode(term, cluster), -term.weight());
    }
    for (ExistingAffinityTerms.Match match :
        cluster.affinityTerms().selecting(pod, namespaceLabels(pod))) {
      int weight =
          switch (match.kind()) {
            case REQUIRED -> requirementWeight;
            case REQUIRED_ANTI -> 0;
            case PREFERRED -> match.term().weight();
            case PREFERRED_ANTI -> -match.term().weight();
          };
      if (weight != 0) {
        scores.add(match.term(), match.byNode(), weight);
      }
    }
    return scores.isEmpty() ? Optional.empty() : Optional.of(scores);
  }

  private Map<String, Integer> selectedByNode(AffinityTerm term, Cluster cluster) {
    return cluster.podsByNode(
        List.of(term.podSelector(namespaces)), /* includesTerminating= */ true);
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      // Any label can be the topology key of another pod's anti-affinity, and a node that leaves
      // a domain takes its pods with it.
      case ClusterChange.OfNode changed -> changed.changesLabels();
      case ClusterChange.OfPod changed -> mayBeSchedulableAfter(pod, changed);
      case ClusterChange.OfObject(var resource, var before, var after) ->
          resource.equals(Namespace.TYPE.resource())
              && !before
                  .map(Namespace::of)
                  .map(Namespace::labels)
                  .equals(after.map(Namespace::of).map(Namespace::labels));
    };
  }

  private boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange.OfPod change) {
    if (change.isOf(pod)) {
      return true;
    }
    boolean matchedAffinity =
        change.before().filter(other -> matchesAffinity(pod, other)).isPresent();
    boolean matchesAffinity =
        change.after().filter(other -> matchesAffinity(pod, other)).isPresent();
    boolean violatedAntiAffinity =
        change.before().filter(other -> violatesAntiAffinity(pod, other)).isPresent();
    boolean violatesAntiAffinity =
        change.after().filter(other -> violatesAntiAffinity(pod, other)).isPresent();
    // A pod that matches its own affinity can run anywhere once the last other match is gone.
    boolean mayBeFirst = matchedAffinity && !matchesAffinity && matchesAffinity(pod, pod);
    return (!matchedAffinity && matchesAffinity)
        || mayBeFirst
        || (violatedAntiAffinity && !violatesAntiAffinity);
  }

  private boolean matchesAffinity(PodInfo pod, PodInfo other) {
    List<AffinityTerm> terms = pod.affinity().required();
    return !terms.isEmpty()
        && selectors(terms).stream().allMatch(selector -> selector.selects(other));
  }

  /// Whether the required anti-affinity of one of the pods excludes the other.
  private boolean violatesAntiAffinity(PodInfo pod, PodInfo other) {
    return selectors(pod.affinity().requiredAnti()).stream()
            .anyMatch(selector -> selector.selects(other))
        || other.affinity().requiredAnti().stream()
            .anyMatch(term -> term.matches(pod, namespaceLabels(pod)));
  }
}
