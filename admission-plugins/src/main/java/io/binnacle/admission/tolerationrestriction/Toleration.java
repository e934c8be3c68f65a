package io.binnacle.admission.tolerationrestriction;

import io.binnacle.spi.Default;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;

/// A toleration in the configuration or in an annotation.
record Toleration(
    @Default("") String key,
    @Default("") String operator,
    @Default("") String value,
    @Default("") String effect,
    Optional<Long> tolerationSeconds) {
  private static final Set<String> OPERATORS = Set.of("", "Equal", "Exists");
  private static final Set<String> EFFECTS =
      Set.of("", "NoSchedule", "PreferNoSchedule", "NoExecute");

  Toleration {
    if (!OPERATORS.contains(operator)) {
      throw new IllegalArgumentException("operator must be Equal or Exists, not " + operator);
    }
    if (!EFFECTS.contains(effect)) {
      throw new IllegalArgumentException(
          "effect must be NoSchedule, PreferNoSchedule or NoExecute, not " + effect);
    }
    if (key.isEmpty() && !operator.equals("Exists")) {
      throw new IllegalArgumentException("operator must be Exists when there is no key");
    }
  }

  /// Reads what a JSON object has of a toleration.
  ///
  /// @throws IllegalArgumentException when no pod can have this toleration
  static Toleration of(ObjectValue object) {
    return new Toleration(
        object.text("key").orElse(""),
        object.text("operator").orElse(""),
        object.text("value").orElse(""),
        object.text("effect").orElse(""),
        object.integer("tolerationSeconds"));
  }

  /// Returns the toleration as pods have it.
  ObjectValue toValue() {
    ObjectValue.Builder toleration = ObjectValue.builder();
    putUnlessEmpty(toleration, "key", key);
    putUnlessEmpty(toleration, "operator", operator);
    putUnlessEmpty(toleration, "value", value);
    putUnlessEmpty(toleration, "effect", effect);
    tolerationSeconds.ifPresent(seconds -> toleration.put("tolerationSeconds", seconds));
    return toleration.build();
  }

  private static void putUnlessEmpty(ObjectValue.Builder toleration, String name, String text) {
    if (!text.isEmpty()) {
      toleration.put(name, text);
    }
  }
}
