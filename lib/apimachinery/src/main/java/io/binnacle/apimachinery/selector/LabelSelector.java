package io.binnacle.apimachinery.selector;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.selector.LabelRequirement.Operator;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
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
  private static final LabelSelector NOTHING =
      new LabelSelector(List.of(), /* selectsNothing= */ true);

  private final List<LabelRequirement> requirements;
  private final boolean selectsNothing;

  private LabelSelector(List<LabelRequirement> requirements) {
    this(requirements, /* selectsNothing= */ false);
  }

  private LabelSelector(List<LabelRequirement> requirements, boolean selectsNothing) {
    this.selectsNothing = selectsNothing;
    this.requirements =
        requirements.size() < 2
            ? List.copyOf(requirements)
            : requirements.stream().sorted(Comparator.comparing(LabelRequirement::key)).toList();
  }

  public static LabelSelector everything() {
    return EVERYTHING;
  }

  /// Parses the query parameter `labelSelector`, e.g. `a=b,c in (d,e),!f`.
  ///
  /// @throws ApiException 400 with apimachinery's message if it is malformed
  public static LabelSelector parse(KubernetesVersion version, String text) {
    return text.isEmpty()
        ? EVERYTHING
        : new LabelSelector(LabelSelectorParser.parse(version, text));
  }

  /// Parses a selector whose errors do not reach API clients. It accepts what any version accepts.
  public static LabelSelector parse(String text) {
    return parse(VersionChange.SELECTOR_TRAILING_COMMAS.firstVersion(), text);
  }

  /// Converts a `metav1.LabelSelector`. An empty one selects everything, and one with an unknown
  /// operator selects nothing.
  public static LabelSelector of(ObjectValue selector) {
    return of(
        selector.object("matchLabels").orElse(ObjectValue.empty()),
        selector.items("matchExpressions"));
  }

  private static LabelSelector of(ObjectValue labels, List<Value> expressions) {
    List<LabelRequirement> requirements = new ArrayList<>(labels.size() + expressions.size());
    for (int i = 0; i < labels.size(); i++) {
      String value = labels.valueAt(i) instanceof TextValue text ? text.text() : "";
      requirements.add(new LabelRequirement(labels.nameAt(i), Operator.EQUALS, List.of(value)));
    }
    for (Value item : expressions) {
      if (!(item instanceof ObjectValue expression) || operator(expression).isEmpty()) {
        return NOTHING;
      }
      requirements.add(
          new LabelRequirement(
              expression.text("key").orElse(""),
              operator(expression).orElseThrow(),
              expression.texts("values")));
    }
    return new LabelSelector(requirements);
  }

  /// Converts an optional `metav1.LabelSelector`. An absent one selects nothing.
  public static LabelSelector of(Optional<ObjectValue> selector) {
    return selector.isPresent() ? of(selector.get()) : NOTHING;
  }

  /// Converts the plain map of labels that Services and ReplicationControllers have. An empty map
  /// selects nothing.
  public static LabelSelector ofLabels(ObjectValue labels) {
    return labels.isEmpty() ? NOTHING : of(labels, List.of());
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

  /// Returns whether it has no requirements, so that it selects either everything or nothing.
  public boolean isEmpty() {
    return requirements.isEmpty();
  }

  public boolean selectsEverything() {
    return isEmpty() && !selectsNothing;
  }

  public boolean selectsNothing() {
    return selectsNothing;
  }

  /// Returns the labels that every selected object has, for lookups in an index.
  public ObjectValue requiredLabels() {
    ObjectValue.Builder labels = ObjectValue.builder();
    for (LabelRequirement requirement : requirements) {
      if (requirement.operator() == Operator.EQUALS
          || requirement.operator() == Operator.DOUBLE_EQUALS) {
        labels.put(requirement.key(), requirement.values().getFirst());
      }
    }
    return labels.build();
  }

  /// Returns the requirements, sorted by key.
  public List<LabelRequirement> requirements() {
    return requirements;
  }

  /// Returns whether the labels in an object's `metadata` meet every requirement.
  public boolean selects(ObjectValue object) {
    return matches(object.object("metadata", "labels").orElse(ObjectValue.empty()));
  }

  /// Returns whether labels meet every requirement.
  public boolean matches(ObjectValue labels) {
    for (LabelRequirement requirement : requirements) {
      if (!requirement.matches(labels)) {
        return false;
      }
    }
    return !selectsNothing;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LabelSelector that
        && that.requirements.equals(requirements)
        && that.selectsNothing == selectsNothing;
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
