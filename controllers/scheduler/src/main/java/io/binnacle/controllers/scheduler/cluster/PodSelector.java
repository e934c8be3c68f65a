package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.selector.LabelSelector;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Selects pods of certain namespaces by their labels.
///
/// @param hasAllNamespaces whether pods of all namespaces are selected, and not only those of
///   `namespaces`
/// @param labels selectors that must all match
public record PodSelector(
    Set<String> namespaces, boolean hasAllNamespaces, List<LabelSelector> labels) {

  public PodSelector {
    namespaces = Set.copyOf(namespaces);
    labels = List.copyOf(labels);
  }

  public boolean selects(PodInfo pod) {
    if (!hasAllNamespaces && !namespaces.contains(pod.namespace())) {
      return false;
    }
    for (LabelSelector selector : labels) {
      if (!selector.matches(pod.labels())) {
        return false;
      }
    }
    return true;
  }

  /// Returns a text that is different for each selector.
  @Override
  public String toString() {
    return (hasAllNamespaces ? "*" : new TreeSet<>(namespaces).toString())
        + labels.stream().map(PodSelector::text).collect(Collectors.joining(";", "{", "}"));
  }

  private static String text(LabelSelector selector) {
    return selector.selectsNothing() ? "nothing" : "(" + selector + ")";
  }
}
