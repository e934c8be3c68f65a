package io.binnacle.apis.core.namespace;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The conditions of a terminating namespace, with the reasons and messages of
/// kube-controller-manager. Unlike upstream's, `NamespaceContentRemaining` also counts objects that
/// could not be deleted. It counts pods too, which are deleted first while other objects wait.
/// Pure.
final class NamespaceConditions {
  private NamespaceConditions() {}

  /// Whether two states of a namespace's content lead to the same conditions.
  static boolean haveSameConditions(NamespaceContent left, NamespaceContent right) {
    return conditions(left).equals(conditions(right));
  }

  /// The namespace with updated conditions; the same object when nothing changes.
  static ObjectValue withConditions(ObjectValue namespace, NamespaceContent content, Instant now) {
    AnyObject updated = AnyObject.of(namespace);
    for (Condition condition : conditions(content)) {
      if (!Conditions.has(updated, condition)) {
        updated = Conditions.with(updated, condition, now);
      }
    }
    return updated.json();
  }

  /// The conditions in the order in which they are written. The one about parsing is always false:
  /// this server has no group versions that cannot be parsed.
  private static List<Condition> conditions(NamespaceContent content) {
    List<String> failures = content.failures();
    return List.of(
        discoveryCondition(content.staleVersions()),
        Conditions.of(
            "NamespaceDeletionGroupVersionParsingFailure",
            /* isTrue= */ false,
            "ParsedGroupVersions",
            "All legacy kube types successfully parsed"),
        failures.isEmpty()
            ? Conditions.of(
                "NamespaceDeletionContentFailure",
                /* isTrue= */ false,
                "ContentDeleted",
                "All content successfully deleted, may be waiting on finalization")
            : Conditions.of(
                "NamespaceDeletionContentFailure",
                /* isTrue= */ true,
                "ContentDeletionFailed",
                "Failed to delete all resource types, "
                    + failures.size()
                    + " remaining: "
                    + String.join(", ", failures)),
        content.byResource().isEmpty()
            ? Conditions.of(
                "NamespaceContentRemaining",
                /* isTrue= */ false,
                "ContentRemoved",
                "All content successfully removed")
            : Conditions.of(
                "NamespaceContentRemaining",
                /* isTrue= */ true,
                "SomeResourcesRemain",
                "Some resources are remaining: " + describeCounts(byName(content), " has ")),
        content.byFinalizer().isEmpty()
            ? Conditions.of(
                "NamespaceFinalizersRemaining",
                /* isTrue= */ false,
                "ContentHasNoFinalizers",
                "All content-preserving finalizers finished")
            : Conditions.of(
                "NamespaceFinalizersRemaining",
                /* isTrue= */ true,
                "SomeFinalizersRemain",
                "Some content in the namespace has finalizers remaining: "
                    + describeCounts(content.byFinalizer(), " in ")));
  }

  private static Condition discoveryCondition(List<String> staleVersions) {
    return staleVersions.isEmpty()
        ? Conditions.of(
            "NamespaceDeletionDiscoveryFailure",
            /* isTrue= */ false,
            "ResourcesDiscovered",
            "All resources successfully discovered")
        : Conditions.of(
            "NamespaceDeletionDiscoveryFailure",
            /* isTrue= */ true,
            "DiscoveryFailed",
            "Discovery failed for some groups, "
                + staleVersions.size()
                + " failing: unable to retrieve the complete list of server APIs: "
                + staleVersions.stream()
                    .map(version -> version + ": stale GroupVersion discovery: " + version)
                    .collect(Collectors.joining(", ")));
  }

  private static Map<String, Integer> byName(NamespaceContent content) {
    return content.byResource().entrySet().stream()
        .collect(
            Collectors.toMap(
                count -> count.getKey().resource() + "." + count.getKey().group(),
                Map.Entry::getValue));
  }

  private static String describeCounts(Map<String, Integer> counts, String word) {
    return counts.entrySet().stream()
        .map(count -> count.getKey() + word + count.getValue() + " resource instances")
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
