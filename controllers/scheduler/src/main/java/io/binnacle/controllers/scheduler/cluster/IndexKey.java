package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.apimachinery.selector.LabelRequirement;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/// A key of the indexes that find the pods of a selector, and the selectors of a pod. A selector
/// can select a pod only if they have a key in common.
///
/// @param namespace a namespace, or [#ANY]
/// @param label the key of a label, or [#ANY]
/// @param value the value of that label, or [#ANY]
record IndexKey(String namespace, String label, String value) {
  /// Neither a namespace nor the key of a label is empty.
  private static final String ANY = "";

  private static final int MAX_NAMESPACES = 16;

  /// Returns all keys of a pod.
  static List<IndexKey> ofPod(String namespace, ObjectValue labels) {
    List<IndexKey> keys = new ArrayList<>();
    for (String scope : List.of(namespace, ANY)) {
      keys.add(new IndexKey(scope, ANY, ANY));
      for (int i = 0; i < labels.size(); i++) {
        if (labels.valueAt(i) instanceof TextValue(String value)) {
          keys.add(new IndexKey(scope, labels.nameAt(i), value));
        }
      }
    }
    return keys;
  }

  /// Returns keys of which each selected pod has exactly one. Among the requirements of the
  /// selectors, uses the one with the fewest entries in the index.
  ///
  /// @param selectors selectors that must all match; at least one
  /// @param entries returns how many entries the index has for a key
  static List<IndexKey> ofSelectors(List<PodSelector> selectors, ToIntFunction<IndexKey> entries) {
    List<List<IndexKey>> byLabel = new ArrayList<>();
    List<List<IndexKey>> byNamespace = new ArrayList<>();
    for (PodSelector selector : selectors) {
      Set<String> scopes = selector.hasAllNamespaces() ? Set.of(ANY) : selector.namespaces();
      byNamespace.add(combinations(scopes, ANY, List.of(ANY)));
      for (LabelSelector labels : selector.labels()) {
        if (labels.selectsNothing()) {
          return List.of();
        }
        // Each requirement in each of many namespaces would give more keys than the selector has
        // bytes.
        Set<String> labelScopes = scopes.size() > MAX_NAMESPACES ? Set.of(ANY) : scopes;
        labels.requirements().stream()
            .filter(IndexKey::listsAllValues)
            .forEach(each -> byLabel.add(combinations(labelScopes, each.key(), each.values())));
      }
    }
    return Collections.min(
        byLabel.isEmpty() ? byNamespace : byLabel,
        Comparator.comparingLong(keys -> keys.stream().mapToLong(entries::applyAsInt).sum()));
  }

  private static boolean listsAllValues(LabelRequirement requirement) {
    return switch (requirement.operator()) {
      case IN, EQUALS, DOUBLE_EQUALS -> true;
      case NOT_IN, NOT_EQUALS, GREATER, LESS, EXISTS, DOES_NOT_EXIST -> false;
    };
  }

  private static List<IndexKey> combinations(
      Set<String> namespaces, String label, List<String> values) {
    // Many values in each of many namespaces would give more keys than the selector has bytes.
    Set<String> scopes = namespaces.size() > 1 && values.size() > 1 ? Set.of(ANY) : namespaces;
    List<IndexKey> keys = new ArrayList<>();
    for (String scope : scopes) {
      values.forEach(value -> keys.add(new IndexKey(scope, label, value)));
    }
    return keys;
  }

  @Override
  public int hashCode() {
    return SeededHash.of(namespace, label, value);
  }
}
