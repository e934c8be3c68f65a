package io.binnacle.apis.core.namespace;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The conditions of a terminating namespace, with the reasons and messages of
/// kube-controller-manager. Unlike upstream's, `NamespaceContentRemaining` also counts objects that
/// could not be deleted. It counts pods too, which are deleted first while other objects wait.
/// Pure.
final class NamespaceConditions {
  private NamespaceConditions() {}

  private record Condition(String type, boolean isTrue, String reason, String message) {}

  /// Whether two states of a namespace's content lead to the same conditions.
  static boolean haveSameConditions(NamespaceContent left, NamespaceContent right) {
    return conditions(left).equals(conditions(right));
  }

  /// The namespace with updated conditions; the same object when nothing changes.
  static ObjectValue withConditions(ObjectValue namespace, NamespaceContent content, Instant now) {
    List<Value> conditions = new ArrayList<>(namespace.items("status", "conditions"));
    for (Condition condition : conditions(content)) {
      int index = indexOf(conditions, condition.type());
      if (index < 0) {
        conditions.add(toValue(condition, now.toString()));
      } else if (conditions.get(index) instanceof ObjectValue old && differs(old, condition)) {
        boolean transitioned = !old.text("status").equals(Optional.of(status(condition)));
        String since = transitioned ? now.toString() : old.text("lastTransitionTime").orElse("");
        conditions.set(index, toValue(condition, since));
      }
    }
    ListValue updated = new ListValue(conditions);
    return updated.equals(new ListValue(namespace.items("status", "conditions")))
        ? namespace
        : namespace.withAt(updated, "status", "conditions");
  }

  /// The conditions in the order in which they are written. The one about parsing is always false:
  /// this server has no group versions that cannot be parsed.
  private static List<Condition> conditions(NamespaceContent content) {
    List<String> failures = content.failures();
    return List.of(
        discoveryCondition(content.staleVersions()),
        new Condition(
            "NamespaceDeletionGroupVersionParsingFailure",
            /* isTrue= */ false,
            "ParsedGroupVersions",
            "All legacy kube types successfully parsed"),
        failures.isEmpty()
            ? new Condition(
                "NamespaceDeletionContentFailure",
                /* isTrue= */ false,
                "ContentDeleted",
                "All content successfully deleted, may be waiting on finalization")
            : new Condition(
                "NamespaceDeletionContentFailure",
                /* isTrue= */ true,
                "ContentDeletionFailed",
                "Failed to delete all resource types, "
                    + failures.size()
                    + " remaining: "
                    + String.join(", ", failures)),
        content.byResource().isEmpty()
            ? new Condition(
                "NamespaceContentRemaining",
                /* isTrue= */ false,
                "ContentRemoved",
                "All content successfully removed")
            : new Condition(
                "NamespaceContentRemaining",
                /* isTrue= */ true,
                "SomeResourcesRemain",
                "Some resources are remaining: " + describeCounts(byName(content), " has ")),
        content.byFinalizer().isEmpty()
            ? new Condition(
                "NamespaceFinalizersRemaining",
                /* isTrue= */ false,
                "ContentHasNoFinalizers",
                "All content-preserving finalizers finished")
            : new Condition(
                "NamespaceFinalizersRemaining",
                /* isTrue= */ true,
                "SomeFinalizersRemain",
                "Some content in the namespace has finalizers remaining: "
                    + describeCounts(content.byFinalizer(), " in ")));
  }

  private static Condition discoveryCondition(List<String> staleVersions) {
    return staleVersions.isEmpty()
        ? new Condition(
            "NamespaceDeletionDiscoveryFailure",
            /* isTrue= */ false,
            "ResourcesDiscovered",
            "All resources successfully discovered")
        : new Condition(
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

  private static int indexOf(List<Value> conditions, String type) {
    for (int i = 0; i < conditions.size(); i++) {
      if (conditions.get(i) instanceof ObjectValue condition
          && condition.text("type").equals(Optional.of(type))) {
        return i;
      }
    }
    return -1;
  }

  private static boolean differs(ObjectValue old, Condition condition) {
    return !old.text("status").equals(Optional.of(status(condition)))
        || !old.text("reason").equals(Optional.of(condition.reason()))
        || !old.text("message").equals(Optional.of(condition.message()));
  }

  private static String status(Condition condition) {
    return condition.isTrue() ? "True" : "False";
  }

  private static ObjectValue toValue(Condition condition, String since) {
    return ObjectValue.builder()
        .put("type", condition.type())
        .put("status", status(condition))
        .put("lastTransitionTime", since)
        .put("reason", condition.reason())
        .put("message", condition.message())
        .build();
  }
}
