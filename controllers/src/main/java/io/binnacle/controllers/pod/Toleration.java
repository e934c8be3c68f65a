package io.binnacle.controllers.pod;

import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A toleration of a pod, or of a request for devices.
///
/// @param key empty for all keys
/// @param operator empty for `Equal`
/// @param effect empty for all effects
/// @param duration how long a `NoExecute` taint is tolerated; empty for ever
public record Toleration(
    String key, String operator, String value, String effect, Optional<Duration> duration) {
  /// A hundred years. The end of a much longer time could not be represented.
  private static final long FOREVER_SECONDS = 100L * 365 * 24 * 60 * 60;

  private static final Set<String> OPERATORS = Set.of("", "Equal", "Exists");

  /// Returns the tolerations of a pod.
  public static List<Toleration> of(ObjectValue pod) {
    return pod.objects("spec", "tolerations").stream().map(Toleration::parse).toList();
  }

  public static Toleration parse(ObjectValue toleration) {
    return new Toleration(
        toleration.text("key").orElse(""),
        toleration.text("operator").orElse(""),
        toleration.text("value").orElse(""),
        toleration.text("effect").orElse(""),
        toleration
            .integer("tolerationSeconds")
            .filter(seconds -> seconds < FOREVER_SECONDS)
            .map(Duration::ofSeconds));
  }

  public boolean tolerates(Taint taint) {
    return appliesTo(taint)
        && switch (operator) {
          case "", "Equal" -> value.equals(taint.value());
          case "Exists" -> true;
          default -> false;
        };
  }

  private boolean appliesTo(Taint taint) {
    return (effect.isEmpty() || effect.equals(taint.effect()))
        && (key.isEmpty() || key.equals(taint.key()));
  }

  /// Returns the taints that can justify an eviction: all but those to which a toleration with an
  /// unsupported operator applies. Imported pods can have the alpha operators `Lt` and `Gt`.
  public static List<Taint> decidable(List<Taint> taints, List<Toleration> tolerations) {
    List<Toleration> unsupported =
        tolerations.stream()
            .filter(toleration -> !OPERATORS.contains(toleration.operator))
            .toList();
    return taints.stream()
        .filter(taint -> unsupported.stream().noneMatch(toleration -> toleration.appliesTo(taint)))
        .toList();
  }

  /// Returns for each taint the first toleration that tolerates it; empty if one is not tolerated.
  public static Optional<List<Toleration>> matching(
      List<Taint> taints, List<Toleration> tolerations) {
    List<Toleration> used = new ArrayList<>();
    for (Taint taint : taints) {
      Optional<Toleration> match =
          tolerations.stream().filter(toleration -> toleration.tolerates(taint)).findFirst();
      if (match.isEmpty()) {
        return Optional.empty();
      }
      used.add(match.get());
    }
    return Optional.of(used);
  }
}
