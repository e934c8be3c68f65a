package io.binnacle.apimachinery.selector;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.selector.LabelRequirement.Operator;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A label selector: selects objects by their labels. Immutable and thread-safe.
public final class LabelSelector {
  private static final LabelSelector EVERYTHING = new LabelSelector(List.of());

  private final List<LabelRequirement> requirements;

  private LabelSelector(List<LabelRequirement> requirements) {
    this.requirements =
        requirements.stream().sorted(Comparator.comparing(LabelRequirement::key)).toList();
  }

  public static LabelSelector everything() {
    return EVERYTHING;
  }

  /// Parses the query parameter `labelSelector`, e.g. `a=b,c in (d,e),!f`.
  ///
  /// @throws ApiException 400 with apimachinery's message if it is malformed
  public static LabelSelector parse(String text) {
    return text.isEmpty() ? EVERYTHING : new LabelSelector(new LabelSelectorParser(text).parse());
  }

  /// Converts a `metav1.LabelSelector`. Invalid expressions are ignored, since validation comes
  /// first.
  public static LabelSelector of(ObjectValue selector) {
    List<LabelRequirement> requirements = new ArrayList<>();
    ObjectValue labels = selector.object("matchLabels").orElse(ObjectValue.empty());
    for (int i = 0; i < labels.size(); i++) {
      if (labels.valueAt(i) instanceof TextValue value) {
        requirements.add(
            new LabelRequirement(labels.nameAt(i), Operator.EQUALS, List.of(value.text())));
      }
    }
    for (Value item : selector.items("matchExpressions")) {
      if (item instanceof ObjectValue expression) {
        operator(expression)
            .map(
                operator ->
                    new LabelRequirement(
                        expression.text("key").orElse(""), operator, values(expression)))
            .ifPresent(requirements::add);
      }
    }
    return new LabelSelector(requirements);
  }

  /// Returns a selector for objects that have all these labels.
  public static LabelSelector ofLabels(ObjectValue labels) {
    return of(ObjectValue.of("matchLabels", labels));
  }

  private static Optional<Operator> operator(ObjectValue expression) {
    return switch (expression.text("operator").orElse("")) {
      case "In" -> Optional.of(Operator.IN);
      case "NotIn" -> Optional.of(Operator.NOT_IN);
      case "Exists" -> Optional.of(Operator.EXISTS);
      case "DoesNotExist" -> Optional.of(Operator.DOES_NOT_EXIST);
      default -> Optional.empty();
    };
  }

  private static List<String> values(ObjectValue expression) {
    return expression.items("values").stream()
        .filter(TextValue.class::isInstance)
        .map(value -> ((TextValue) value).text())
        .toList();
  }

  /// Returns whether it selects every object.
  public boolean isEmpty() {
    return requirements.isEmpty();
  }

  /// Returns the requirements, sorted by key.
  public List<LabelRequirement> requirements() {
    return requirements;
  }

  /// Returns whether labels meet every requirement.
  public boolean matches(ObjectValue labels) {
    for (LabelRequirement requirement : requirements) {
      if (!requirement.matches(labels)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LabelSelector that && that.requirements.equals(requirements);
  }

  @Override
  public int hashCode() {
    return requirements.hashCode();
  }

  /// Formats the requirements, sorted by key.
  @Override
  public String toString() {
    return requirements.stream().map(LabelRequirement::toString).collect(Collectors.joining(","));
  }
}
