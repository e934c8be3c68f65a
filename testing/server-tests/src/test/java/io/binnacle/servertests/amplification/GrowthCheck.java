package io.binnacle.servertests.amplification;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/// Decides whether a cost grows too fast. Most probes are cheap at a modest size and run only once.
/// A suspect runs at a larger size, and repeatedly, before it counts.
///
/// @param checksTime whether CPU time and safepoint waits count, in addition to allocated bytes
/// @param limitsFactor whether a linear cost can be too high. That suits strings, but one short
///   item of a list can rightly become a container in several pods, or a compiled expression
record GrowthCheck(boolean checksTime, boolean limitsFactor) {
  private static final int MODEST_SIZE = 1_000;
  private static final int LARGE_SIZE = 4_000;
  private static final int REPETITIONS = 3;

  /// For ten times the size, a linear cost grows by 10, and a quadratic one by 100.
  private static final int SUSPECT_GROWTH = 15;

  private static final int EXCESSIVE_GROWTH = 28;

  /// For twice the size. A cost that jumps once, when an object outgrows a cache, stays below this.
  private static final double EXCESSIVE_DOUBLING = 2.6;

  private static final long NEGLIGIBLE_BYTES = 16 << 20;
  private static final long NEGLIGIBLE_NANOS = 25_000_000;

  /// A quadratic cost above this is confirmed at the modest size, since the large one takes too
  /// long.
  private static final long EXPENSIVE_NANOS = 400_000_000;

  /// Limits a linear cost too, such as that of a long name in thousands of messages.
  private static final long MAX_BYTES_PER_INPUT_BYTE = 1_000;

  /// An item of a few bytes can rightly cause defaults, managed fields and several errors.
  private static final long MAX_BYTES_PER_ITEM = 50_000;

  /// Returns what is wrong with the costs; empty if nothing is.
  Optional<String> problem(IntFunction<Cost> costOfSize) {
    Cost modest = costOfSize.apply(MODEST_SIZE);
    if (modest.allocatedBytes() < NEGLIGIBLE_BYTES
        && (!checksTime || modest.cpuNanos() < NEGLIGIBLE_NANOS)) {
      return Optional.empty();
    }
    Cost tenth = costOfSize.apply(MODEST_SIZE / 10);
    // Saves a run if the growth is harmless even with the largest fixed cost.
    if (compare(tenth, tenth, modest, MODEST_SIZE, SUSPECT_GROWTH).isEmpty()) {
      return Optional.empty();
    }
    Cost fixed = costOfSize.apply(1);
    if (compare(fixed, tenth, modest, MODEST_SIZE, SUSPECT_GROWTH).isEmpty()) {
      return Optional.empty();
    }
    int size =
        modest.cpuNanos() > EXPENSIVE_NANOS
                && compare(fixed, tenth, modest, MODEST_SIZE, EXCESSIVE_GROWTH).isPresent()
            ? MODEST_SIZE
            : LARGE_SIZE;
    return confirm(costOfSize, fixed, size);
  }

  private Optional<String> confirm(IntFunction<Cost> costOfSize, Cost fixed, int size) {
    Cost large = costOfSize.apply(size);
    Cost small = costOfSize.apply(size / 10);
    for (int run = 1; ; run++) {
      Optional<String> problem = compare(fixed, small, large, size, EXCESSIVE_GROWTH);
      if (problem.isEmpty()) {
        return problem;
      }
      if (run == REPETITIONS) {
        Cost half = costOfSize.apply(size / 2).min(costOfSize.apply(size / 2));
        return compare(fixed, half, large, size, EXCESSIVE_DOUBLING).flatMap(_ -> problem);
      }
      large = large.min(costOfSize.apply(size));
    }
  }

  private Optional<String> compare(Cost fixed, Cost small, Cost large, int size, double maxGrowth) {
    List<String> problems = new ArrayList<>();
    if (limitsFactor
        && large.allocatedBytes()
            > MAX_BYTES_PER_INPUT_BYTE * large.inputBytes() + MAX_BYTES_PER_ITEM * size) {
      problems.add("allocates too much");
    }
    if (large.allocatedBytes() > NEGLIGIBLE_BYTES
        && growth(fixed.allocatedBytes(), small.allocatedBytes(), large.allocatedBytes())
            > maxGrowth) {
      problems.add("allocation grows too fast");
    }
    if (checksTime
        && large.cpuNanos() > NEGLIGIBLE_NANOS * size / MODEST_SIZE
        && growth(fixed.cpuNanos(), small.cpuNanos(), large.cpuNanos()) > maxGrowth) {
      problems.add("CPU time grows too fast");
    }
    if (checksTime && large.delaysSafepoint()) {
      problems.add("delays a safepoint");
    }
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of("%s: %s, but %s".formatted(String.join(", ", problems), small, large));
  }

  /// A fixed cost would hide growth. Subtracting most of the small cost would leave only noise.
  private static double growth(long fixed, long small, long large) {
    long base = Math.min(fixed, small / 3);
    return (double) (large - base) / (small - base);
  }
}
