package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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

  /// Parses the requirements and the preferences of `podAffinity` or `podAntiAffinity`.
  static List<AffinityTerm> required(ObjectValue pod, String field) {
    return pod
        .objects("spec", "affinity", field, "requiredDuringSchedulingIgnoredDuringExecution")
        .stream()
        .map(term -> of(term, pod, 0))
        .toList();
  }

  static List<AffinityTerm> preferred(ObjectValue pod, String field) {
    return pod
        .objects("spec", "affinity", field, "preferredDuringSchedulingIgnoredDuringExecution")
        .stream()
        .map(
            preference ->
                of(
                    preference.object("podAffinityTerm").orElse(ObjectValue.empty()),
                    pod,
                    FieldValues.number(preference, "weight")))
        .toList();
  }

  private static AffinityTerm of(ObjectValue term, ObjectValue pod, int weight) {
    List<String> namespaces = term.texts("namespaces");
    Optional<ObjectValue> namespaceSelector = term.object("namespaceSelector");
    return new AffinityTerm(
        namespaces.isEmpty() && namespaceSelector.isEmpty()
            ? Set.of(ObjectMeta.namespace(pod))
            : Set.copyOf(namespaces),
        LabelSelector.of(namespaceSelector),
        LabelSelector.of(term.object("labelSelector")),
        term.text("topologyKey").orElse(""),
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
  ///
  /// @param allNamespaces the informer of the namespaces
  public PodSelector podSelector(Informer allNamespaces) {
    boolean selectsAll = namespaceSelector.selectsEverything();
    Set<String> names = new HashSet<>(namespaces);
    if (!namespaceSelector.isEmpty()) {
      allNamespaces.list("").stream()
          .filter(namespaceSelector::selects)
          .map(ObjectMeta::name)
          .forEach(names::add);
    }
    return new PodSelector(names, selectsAll, List.of(selector));
  }
}
