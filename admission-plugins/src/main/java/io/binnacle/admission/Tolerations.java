package io.binnacle.admission;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Merges and compares the tolerations of pods. Pure.
public final class Tolerations {
  private Tolerations() {}

  /// Merges two lists of tolerations and removes each toleration that another one covers.
  public static List<Value> merge(List<Value> first, List<Value> second) {
    List<Value> tolerations = new ArrayList<>(first);
    tolerations.addAll(second);
    List<Value> result = new ArrayList<>();
    for (int i = 0; i < tolerations.size(); i++) {
      Value toleration = tolerations.get(i);
      boolean covered = result.stream().anyMatch(other -> covers(other, toleration));
      for (Value later : tolerations.subList(i + 1, tolerations.size())) {
        // The first of several equal ones is kept.
        covered |= !toleration.equals(later) && covers(later, toleration);
      }
      if (!covered) {
        result.add(toleration);
      }
    }
    return result;
  }

  /// Whether `wide` tolerates every taint that `narrow` tolerates.
  public static boolean covers(Value wide, Value narrow) {
    if (wide.equals(narrow)) {
      return true;
    }
    return wide instanceof ObjectValue w && narrow instanceof ObjectValue n && covers(w, n);
  }

  private static boolean covers(ObjectValue wide, ObjectValue narrow) {
    String operator = text(wide, "operator");
    boolean anyKey = text(wide, "key").isEmpty() && operator.equals("Exists");
    boolean anyEffect = text(wide, "effect").isEmpty();
    if ((!anyKey && !text(wide, "key").equals(text(narrow, "key")))
        || (!anyEffect && !text(wide, "effect").equals(text(narrow, "effect")))
        || !lastsAsLong(wide, narrow)) {
      return false;
    }
    return switch (operator) {
      case "", "Equal" ->
          text(narrow, "operator").equals("Equal")
              && text(narrow, "value").equals(text(wide, "value"));
      case "Exists" -> true;
      default -> false;
    };
  }

  /// Whether `wide` tolerates a taint for at least as long as `narrow`. Without
  /// `tolerationSeconds`, a toleration lasts forever.
  private static boolean lastsAsLong(ObjectValue wide, ObjectValue narrow) {
    Optional<Long> longest = wide.integer("tolerationSeconds");
    if (!text(wide, "effect").equals("NoExecute") || longest.isEmpty()) {
      return true;
    }
    return narrow.integer("tolerationSeconds").filter(s -> s <= longest.get()).isPresent();
  }

  private static String text(ObjectValue toleration, String member) {
    return toleration.text(member).orElse("");
  }
}
