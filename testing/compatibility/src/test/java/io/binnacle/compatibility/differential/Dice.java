package io.binnacle.compatibility.differential;

import java.util.List;
import java.util.SplittableRandom;

/// Seeded random choices. Not thread-safe.
final class Dice {
  private final SplittableRandom random;

  Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  boolean percent(int chance) {
    return below(100) < chance;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  String oneOf(String... choices) {
    return oneOf(List.of(choices));
  }
}
