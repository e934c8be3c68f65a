package io.binnacle.admission.webhook;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A `meta/v1 LabelSelector`.
///
/// @param requirements an object must meet all of these; an empty list selects every object
record LabelSelector(List<Requirement> requirements) {

  /// A requirement for the value of one label.
  ///
  /// @param values the operands of `In` and `NotIn`
  record Requirement(String label, Operator operator, Set<String> values) {

    boolean matches(ObjectValue labels) {
      Optional<String> value = labels.text(label);
      return switch (operator) {
        case IN -> value.isPresent() && values.contains(value.get());
        case NOT_IN -> value.isEmpty() || !values.contains(value.get());
        case EXISTS -> value.isPresent();
        case DOES_NOT_EXIST -> value.isEmpty();
      };
    }
  }

  enum Operator {
    IN,
    NOT_IN,
    EXISTS,
    DOES_NOT_EXIST;

    private static Operator of(String name) {
      return switch (name) {
        case "In" -> IN;
        case "NotIn" -> NOT_IN;
        case "Exists" -> EXISTS;
        case "DoesNotExist" -> DOES_NOT_EXIST;
        default ->
            throw new IllegalArgumentException(
                "\"" + name + "\" is not a valid label selector operator");
      };
    }
  }

  static LabelSelector of(ObjectValue selector) {
    List<Requirement> requirements = new ArrayList<>();
    ObjectValue labels = selector.object("matchLabels").orElse(ObjectValue.empty());
    for (int i = 0; i < labels.size(); i++) {
      requirements.add(
          new Requirement(labels.nameAt(i), Operator.IN, texts(List.of(labels.valueAt(i)))));
    }
    for (Value expression : selector.items("matchExpressions")) {
      if (expression instanceof ObjectValue requirement) {
        requirements.add(
            new Requirement(
                requirement.text("key").orElse(""),
                Operator.of(requirement.text("operator").orElse("")),
                texts(requirement.items("values"))));
      }
    }
    return new LabelSelector(List.copyOf(requirements));
  }

  private static Set<String> texts(List<Value> values) {
    return values.stream()
        .filter(TextValue.class::isInstance)
        .map(value -> ((TextValue) value).text())
        .collect(Collectors.toUnmodifiableSet());
  }

  boolean selectsEverything() {
    return requirements.isEmpty();
  }

  /// Returns whether an object is selected.
  boolean selects(ObjectValue object) {
    if (requirements.isEmpty()) {
      return true;
    }
    ObjectValue labels = object.object("metadata", "labels").orElse(ObjectValue.empty());
    return requirements.stream().allMatch(requirement -> requirement.matches(labels));
  }
}
