package io.binnacle.admission.tolerationrestriction;

import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.Default;
import java.util.Optional;
import java.util.Set;

/// A toleration in the configuration or in an annotation, which API validation does not check.
///
/// @param key the taint key; empty matches all keys
/// @param operator the comparison, such as `Equal` or `Exists`
/// @param value the taint value
/// @param effect the taint effect; empty matches all effects
/// @param tolerationSeconds how long to tolerate a `NoExecute` taint; forever if unset
record ConfiguredToleration(
    @Default("") String key,
    @Default("") String operator,
    @Default("") String value,
    @Default("") String effect,
    Optional<Long> tolerationSeconds) {
  private static final Set<String> OPERATORS = Set.of("", "Equal", "Exists");
  private static final Set<String> EFFECTS =
      Set.of("", "NoSchedule", "PreferNoSchedule", "NoExecute");

  ConfiguredToleration {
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

  /// @throws IllegalArgumentException when no pod can have this toleration
  static ConfiguredToleration of(Toleration parsed) {
    return new ConfiguredToleration(
        parsed.key(), parsed.operator(), parsed.value(), parsed.effect(), parsed.seconds());
  }

  Toleration toleration() {
    return new Toleration(key, operator, value, effect, tolerationSeconds);
  }
}
