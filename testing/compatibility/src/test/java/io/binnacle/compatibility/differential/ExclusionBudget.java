package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the drawn steps that [ExcludedSteps] keeps from being compared, so that a wide pattern
/// cannot make a run pass unnoticed. Thread-safe.
final class ExclusionBudget {
  /// The share of all steps, if every kind is tested.
  private static final double OF_ALL_KINDS = 0.03;

  /// The share of one kind's steps. A single state can exclude the rest of a sequence.
  private static final double OF_ONE_KIND = 0.5;

  private final Map<String, Count> byKind = new TreeMap<>();

  private record Count(int excluded, int drawn) {
    Count plus(Count other) {
      return new Count(excluded + other.excluded, drawn + other.drawn);
    }

    boolean exceeds(double share) {
      return excluded > share * drawn;
    }

    @Override
    public String toString() {
      return excluded + " of " + drawn;
    }
  }

  /// Counts a drawn step, and returns whether it may be played.
  ///
  /// @param object the object before the step
  synchronized boolean allows(String kind, Step step, JsonElement object) {
    boolean isExcluded = ExcludedSteps.contain(step, object);
    byKind.merge(kind, new Count(isExcluded ? 1 : 0, 1), Count::plus);
    return !isExcluded;
  }

  /// Returns a line for each budget that is exceeded.
  synchronized List<String> exceeded(boolean hasAllKinds) {
    List<String> exceeded = new ArrayList<>();
    if (hasAllKinds && total().exceeds(OF_ALL_KINDS)) {
      exceeded.add("excluded steps: " + total());
    }
    byKind.forEach(
        (kind, count) -> {
          if (count.exceeds(OF_ONE_KIND)) {
            exceeded.add("excluded steps of " + kind + ": " + count);
          }
        });
    return exceeded;
  }

  private Count total() {
    return byKind.values().stream().reduce(new Count(0, 0), Count::plus);
  }

  @Override
  public synchronized String toString() {
    return "excluded steps: "
        + total()
        + " "
        + byKind.entrySet().stream().filter(kind -> kind.getValue().excluded() > 0).toList();
  }
}
