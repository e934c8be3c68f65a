package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.PodAffinityTerm;
import io.binnacle.views.core.v1.WeightedPodAffinityTerm;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A term of a pod's affinity or anti-affinity to other pods.
///
/// @param namespaces the namespaces of the other pods
/// @param namespaceSelector selects more namespaces
/// @param selector selects the other pods
/// @param topologyKey the label of nodes whose value is the topology domain
/// @param weight how much a preference counts; 0 for a requirement
public record AffinityTerm(
    Set<String> namespaces,
    LabelSelector namespaceSelector,
    LabelSelector selector,
    String topologyKey,
    int weight) {

  static List<AffinityTerm> required(List<PodAffinityTerm> terms, String namespace) {
    return terms.stream().map(term -> of(term, namespace, 0)).toList();
  }

  static List<AffinityTerm> preferred(List<WeightedPodAffinityTerm> terms, String namespace) {
    return terms.stream()
        .map(term -> of(term.podAffinityTerm(), namespace, term.weight()))
        .toList();
  }

  private static AffinityTerm of(PodAffinityTerm term, String namespace, int weight) {
    return new AffinityTerm(
        term.namespaces().isEmpty() && !term.namespaceSelector().isPresent()
            ? Set.of(namespace)
            : HashTables.setOf(term.namespaces()),
        Selectors.of(term.namespaceSelector()),
        Selectors.of(term.labelSelector()),
        term.topologyKey(),
        weight);
  }

  /// Whether the term selects a pod.
  ///
  /// @param namespaceLabels the labels of the pod's namespace
  public boolean matches(PodInfo pod, ObjectValue namespaceLabels) {
    return (namespaces.contains(pod.namespace()) || namespaceSelector.matches(namespaceLabels))
        && selector.matches(pod.labels());
  }

  /// Returns the selector of the term, with the names of the namespaces that it selects at the
  /// moment.
  public PodSelector podSelector(TypedInformer<Namespace> allNamespaces) {
    boolean selectsAll = namespaceSelector.selectsEverything();
    Set<String> names = new HashSet<>(namespaces);
    if (!namespaceSelector.isEmpty()) {
      allNamespaces.list().stream()
          .filter(namespace -> namespaceSelector.selects(namespace.json()))
          .map(Namespace::name)
          .forEach(names::add);
    }
    return new PodSelector(names, selectsAll, List.of(selector));
  }

  @Override
  public int hashCode() {
    return SeededHash.of(namespaces, namespaceSelector, selector, topologyKey, weight);
  }
}
