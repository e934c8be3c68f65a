package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.selector.LabelSelector;
import java.util.List;
import java.util.Set;

/// Selects pods of certain namespaces by their labels.
///
/// @param hasAllNamespaces whether pods of all namespaces are selected, and not only those of
///   `namespaces`
/// @param labels selectors that must all match
public record PodSelector(
    Set<String> namespaces, boolean hasAllNamespaces, List<LabelSelector> labels) {

  public PodSelector {
    namespaces = HashTables.setOf(namespaces);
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
}
