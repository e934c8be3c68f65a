package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.NodeMatcher;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PreferredSchedulingTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Keeps pods on the nodes that their `nodeSelector` and node affinity select.
///
/// @param enforced selects the nodes that any pod may use
/// @param preferred the preferences that all pods have in addition to their own
public record NodeAffinity(Optional<NodeMatcher> enforced, List<PreferredSchedulingTerm> preferred)
    implements SchedulingPlugin {
  private static final Optional<Rejection> ENFORCED =
      Optional.of(Rejection.unresolvable("node(s) didn't match scheduler-enforced node affinity"));
  private static final Optional<Rejection> MISMATCH =
      Optional.of(Rejection.unresolvable("node(s) didn't match Pod's node affinity/selector"));

  /// @param addedAffinity a `v1.NodeAffinity` that all pods have in addition
  public static NodeAffinity of(ObjectValue addedAffinity) {
    var added = io.binnacle.views.core.v1.NodeAffinity.of(addedAffinity);
    return new NodeAffinity(
        added.requiredDuringSchedulingIgnoredDuringExecution().toOptional().map(NodeMatcher::of),
        added.preferredDuringSchedulingIgnoredDuringExecution());
  }

  @Override
  public String name() {
    return "NodeAffinity";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    RequiredNodes required = RequiredNodes.of(pod.object().spec());
    if (required.isUnrestricted() && enforced.isEmpty()) {
      return PreFilterResult.skip();
    }
    Optional<Set<String>> names = required.affinity().flatMap(NodeMatcher::nodeNames);
    return names.filter(Set::isEmpty).isPresent()
        ? PreFilterResult.rejected("pod affinity terms conflict")
        : new PreFilterResult.Filter(new Selected(enforced, required), names);
  }

  private record Selected(Optional<NodeMatcher> enforced, RequiredNodes required)
      implements NodeFilter.Local {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      if (enforced.filter(selector -> !selector.selects(node.node())).isPresent()) {
        return ENFORCED;
      }
      return required.includes(node.node()) ? Optional.empty() : MISMATCH;
    }
  }

  /// A term with the score of the nodes that it selects.
  private record Preference(NodeMatcher.Term term, long weight) {}

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    List<PreferredSchedulingTerm> terms = new ArrayList<>(preferred);
    terms.addAll(
        pod.object()
            .spec()
            .affinity()
            .nodeAffinity()
            .preferredDuringSchedulingIgnoredDuringExecution());
    if (terms.isEmpty()) {
      return Optional.empty();
    }
    List<Preference> preferences =
        terms.stream()
            .map(term -> new Preference(NodeMatcher.Term.of(term.preference()), term.weight()))
            .toList();
    return Optional.of(new Preferences(preferences));
  }

  private record Preferences(List<Preference> preferences) implements NodeScorer.Local {
    @Override
    public long score(NodeInfo node) {
      long sum = 0;
      for (Preference preference : preferences) {
        if (preference.term().selects(node.node())) {
          sum += preference.weight();
        }
      }
      return sum;
    }

    @Override
    public void normalize(long[] scores) {
      NodeScorer.scale(scores);
    }
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    if (!(change instanceof ClusterChange.OfNode changed)) {
      return false;
    }
    RequiredNodes required = RequiredNodes.of(pod.object().spec());
    return changed.becomes(
        node ->
            required.includes(node)
                && enforced.map(selector -> selector.selects(node)).orElse(true));
  }
}
