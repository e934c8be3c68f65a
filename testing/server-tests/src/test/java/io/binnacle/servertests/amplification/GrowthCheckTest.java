package io.binnacle.servertests.amplification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/// The sweep passes on the product, so only these invented costs show that it can fail.
class GrowthCheckTest {
  private final GrowthCheck check =
      new GrowthCheck(/* checksTime= */ true, /* limitsFactor= */ true);

  @Test
  void acceptsALinearCost() {
    assertThat(check.problem(n -> new Cost(100L * n, 50_000L * n, 100_000L * n, 0))).isEmpty();
  }

  @Test
  void acceptsALinearCostThatJumpsOnce() {
    assertThat(check.problem(n -> new Cost(100L * n, (n < 500 ? 10_000L : 50_000L) * n, n, 0)))
        .isEmpty();
  }

  @Test
  void findsQuadraticAllocation() {
    assertThat(check.problem(n -> new Cost(100L * n, 20L * n * n, n, 0)).orElseThrow())
        .startsWith("allocation grows too fast");
  }

  @Test
  void findsALinearCostWithAHugeFactor() {
    assertThat(check.problem(n -> new Cost(100L * n, 400_000L * n, n, 0)).orElseThrow())
        .startsWith("allocates too much");
  }

  @Test
  void findsQuadraticTimeAmongFixedAndLinearCostsOnlyIfTimeCounts() {
    IntFunction<Cost> cost = n -> new Cost(100L * n, n, 2_000_000 + 30_000L * n + 40L * n * n, 0);
    assertThat(check.problem(cost).orElseThrow()).startsWith("CPU time grows too fast");
    assertThat(new GrowthCheck(/* checksTime= */ false, /* limitsFactor= */ true).problem(cost))
        .isEmpty();
  }

  @Test
  void findsALongWaitForASafepoint() {
    assertThat(check.problem(n -> new Cost(100L * n, n, 300_000L * n, 300_000L * n)).orElseThrow())
        .startsWith("delays a safepoint");
  }
}
