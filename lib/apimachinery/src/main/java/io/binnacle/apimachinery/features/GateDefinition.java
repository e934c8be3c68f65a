package io.binnacle.apimachinery.features;

import java.util.List;

/// A feature gate as one Kubernetes release defines it.
///
/// @param isLocked whether the gate cannot be set to another value than its default
/// @param needs the gates that must be enabled if this one is
public record GateDefinition(
    String name, Stage stage, boolean isEnabledByDefault, boolean isLocked, List<String> needs) {
  private static final String NEEDS = "needs=";

  /// The maturity of a feature.
  public enum Stage {
    ALPHA,
    BETA,
    GA,
    DEPRECATED
  }

  public GateDefinition {
    needs = List.copyOf(needs);
  }

  /// @param words a line of `feature-gates.txt`
  static GateDefinition parse(List<String> words) {
    List<String> needs = List.of();
    for (String word : words) {
      if (word.startsWith(NEEDS)) {
        needs = List.of(word.substring(NEEDS.length()).split(",", -1));
      }
    }
    return new GateDefinition(
        words.get(0),
        Stage.valueOf(words.get(1)),
        Boolean.parseBoolean(words.get(2)),
        words.contains("locked"),
        needs);
  }
}
