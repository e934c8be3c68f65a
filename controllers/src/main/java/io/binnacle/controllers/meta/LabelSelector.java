package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A `metav1.LabelSelector`, or the plain map of labels that Services and ReplicationControllers
/// have.
public final class LabelSelector {
  private final List<Requirement> requirements;
  private final boolean selectsNothing;

  private record Requirement(String label, String operator, Set<String> values) {
    boolean matches(ObjectValue labels) {
      Optional<String> value = labels.text(label);
      return switch (operator) {
        case "In" -> value.filter(values::contains).isPresent();
        case "NotIn" -> value.filter(values::contains).isEmpty();
        case "Exists" -> value.isPresent();
        case "DoesNotExist" -> value.isEmpty();
        default -> false;
      };
    }
  }

  private LabelSelector(List<Requirement> requirements, boolean selectsNothing) {
    this.requirements = List.copyOf(requirements);
    this.selectsNothing = selectsNothing;
  }

  /// Returns the selector of a `metav1.LabelSelector`. Without one nothing is selected; an empty
  /// one selects everything.
  public static LabelSelector of(Optional<ObjectValue> selector) {
    if (selector.isEmpty()) {
      return new LabelSelector(List.of(), /* selectsNothing= */ true);
    }
    List<Requirement> requirements = new ArrayList<>();
    selector.get().object("matchLabels").ifPresent(labels -> addLabels(labels, requirements));
    for (ObjectValue expression : FieldValues.objects(selector.get(), "matchExpressions")) {
      requirements.add(
          new Requirement(
              expression.text("key").orElse(""),
              expression.text("operator").orElse(""),
              Set.copyOf(FieldValues.texts(expression, "values"))));
    }
    return new LabelSelector(requirements, /* selectsNothing= */ false);
  }

  /// Returns the selector of a map of labels, which selects nothing if it is empty.
  public static LabelSelector ofLabels(ObjectValue labels) {
    List<Requirement> requirements = new ArrayList<>();
    addLabels(labels, requirements);
    return new LabelSelector(requirements, labels.isEmpty());
  }

  private static void addLabels(ObjectValue labels, List<Requirement> requirements) {
    for (String name : labels.names()) {
      requirements.add(
          new Requirement(name, "In", labels.text(name).map(Set::of).orElse(Set.of())));
    }
  }

  /// Whether the selector has no requirements; such a selector of a workload is an error.
  public boolean isEmpty() {
    return requirements.isEmpty();
  }

  /// @param object an object with `metadata`
  public boolean selects(ObjectValue object) {
    return matches(ObjectMeta.labels(object));
  }

  public boolean matches(ObjectValue labels) {
    return !selectsNothing
        && requirements.stream().allMatch(requirement -> requirement.matches(labels));
  }

  /// Returns the text that the parameter `labelSelector` and `status.selector` have, labels in
  /// alphabetical order.
  @Override
  public String toString() {
    return requirements.stream()
        .sorted((a, b) -> a.label().compareTo(b.label()))
        .map(LabelSelector::text)
        .collect(Collectors.joining(","));
  }

  private static String text(Requirement requirement) {
    String values = requirement.values().stream().sorted().collect(Collectors.joining(","));
    return switch (requirement.operator()) {
      case "In" ->
          requirement.values().size() == 1
              ? requirement.label() + "=" + values
              : requirement.label() + " in (" + values + ")";
      case "NotIn" -> requirement.label() + " notin (" + values + ")";
      case "DoesNotExist" -> "!" + requirement.label();
      default -> requirement.label();
    };
  }
}
