package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.NodeSelector;
import io.binnacle.controllers.pod.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps pods on the nodes that their `nodeSelector` and node affinity select.
///
/// @param added a `v1.NodeAffinity` that all pods have in addition
public record NodeAffinity(Optional<ObjectValue> added) implements SchedulingPlugin {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
  private static final Optional<Rejection> ENFORCED =
      Optional.of(Rejection.unresolvable("node(s) didn't match scheduler-enforced node affinity"));
  private static final Optional<Rejection> MISMATCH =
      Optional.of(Rejection.unresolvable("node(s) didn't match Pod's node affinity/selector"));
  private static final Rejection CONFLICT = Rejection.unresolvable("pod affinity terms conflict");

  @Override
  public String name() {
    return "NodeAffinity";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    RequiredNodes required = RequiredNodes.of(pod.object());
    Optional<NodeSelector> enforced = enforced();
    if (required.isUnrestricted() && enforced.isEmpty()) {
      return PreFilterResult.skip();
    }
    Optional<Set<String>> names = required.affinity().flatMap(NodeSelector::nodeNames);
    return names.filter(Set::isEmpty).isPresent()
        ? new PreFilterResult.Rejected(CONFLICT)
        : new PreFilterResult.Filter(
            node -> {
              if (enforced.filter(selector -> !selector.selects(node.node())).isPresent()) {
                return ENFORCED;
              }
              return required.includes(node.node()) ? Optional.empty() : MISMATCH;
            },
            names);
  }

  private Optional<NodeSelector> enforced() {
    return added.flatMap(affinity -> affinity.object(REQUIRED)).map(NodeSelector::of);
  }

  /// A term with the score of the nodes that it selects.
  private record Preference(NodeSelector.Term term, long weight) {}

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, List<NodeInfo> nodes, Cluster cluster) {
    List<ObjectValue> terms = new ArrayList<>();
    added.ifPresent(affinity -> terms.addAll(affinity.objects(PREFERRED)));
    terms.addAll(pod.object().objects("spec", "affinity", "nodeAffinity", PREFERRED));
    List<Preference> preferences =
        terms.stream()
            .map(
                term ->
                    new Preference(
                        NodeSelector.Term.of(term.object("preference").orElse(ObjectValue.empty())),
                        FieldValues.number(term, "weight")))
            .toList();
    return preferences.isEmpty() ? Optional.empty() : Optional.of(new Preferences(preferences));
  }

  private record Preferences(List<Preference> preferences) implements NodeScorer {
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
    if (!(change instanceof ClusterChange.OfNode(var before, var after))) {
      return false;
    }
    RequiredNodes required = RequiredNodes.of(pod.object());
    Optional<NodeSelector> enforced = enforced();
    Predicate<Node> matches =
        node ->
            required.includes(node)
                && enforced.map(selector -> selector.selects(node)).orElse(true);
    return after.filter(matches).isPresent() && before.filter(matches).isEmpty();
  }
}
