package io.binnacle.apimachinery.selector;

import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A requirement of a label selector, as `labels.Requirement`.
///
/// @param key the label's key
/// @param operator how the label's value is compared
/// @param values the values to compare with, sorted: one or more for IN and NOT_IN, none for EXISTS
///   and DOES_NOT_EXIST, exactly one for the other operators
public record LabelRequirement(String key, Operator operator, List<String> values) {

  /// The operators of label selectors.
  public enum Operator {
    IN,
    NOT_IN,
    EQUALS,
    DOUBLE_EQUALS,
    NOT_EQUALS,
    GREATER,
    LESS,
    EXISTS,
    DOES_NOT_EXIST
  }

  public LabelRequirement {
    values = values.size() < 2 ? List.copyOf(values) : values.stream().sorted().distinct().toList();
  }

  /// Returns whether labels meet the requirement.
  public boolean matches(ObjectValue labels) {
    if (!labels.has(key)) {
      return switch (operator) {
        case NOT_IN, NOT_EQUALS, DOES_NOT_EXIST -> true;
        case IN, EQUALS, DOUBLE_EQUALS, GREATER, LESS, EXISTS -> false;
      };
    }
    return switch (operator) {
      case IN, EQUALS, DOUBLE_EQUALS -> Collections.binarySearch(values, value(labels)) >= 0;
      case NOT_IN, NOT_EQUALS -> Collections.binarySearch(values, value(labels)) < 0;
      case EXISTS -> true;
      case DOES_NOT_EXIST -> false;
      case GREATER -> compareAsIntegers(labels) > 0;
      case LESS -> compareAsIntegers(labels) < 0;
    };
  }

  private String value(ObjectValue labels) {
    return labels.get(key).orElseThrow() instanceof TextValue text ? text.text() : "";
  }

  /// Compares the label's value with that of the requirement as integers; 0 if either is not an
  /// integer.
  private int compareAsIntegers(ObjectValue labels) {
    Optional<Long> labelValue = GoInteger.parse(value(labels));
    Optional<Long> requiredValue = GoInteger.parse(values.getFirst());
    return labelValue.isPresent() && requiredValue.isPresent()
        ? labelValue.get().compareTo(requiredValue.get())
        : 0;
  }

  /// Formats it as apimachinery does: `a=b`, `a in (b,c)`, `!a`.
  @Override
  public String toString() {
    String joined = String.join(",", values);
    return switch (operator) {
      case IN -> key + " in (" + joined + ")";
      case NOT_IN -> key + " notin (" + joined + ")";
      case EQUALS -> key + "=" + joined;
      case DOUBLE_EQUALS -> key + "==" + joined;
      case NOT_EQUALS -> key + "!=" + joined;
      case GREATER -> key + ">" + joined;
      case LESS -> key + "<" + joined;
      case EXISTS -> key;
      case DOES_NOT_EXIST -> "!" + key;
    };
  }

  @Override
  public int hashCode() {
    return SeededHash.of(key, operator, values);
  }
}
