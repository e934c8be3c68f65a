package io.binnacle.spi.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.api.Test;

class FinalizersTest {
  private static final ObjectValue PLAIN =
      ObjectValue.empty().withAt(Value.of("a"), "metadata", "name");

  @Test
  void aFinalizerIsAddedOnceAfterTheOthers() {
    ObjectValue both = Finalizers.with(Finalizers.with(PLAIN, "x/b"), "x/a");
    assertThat(both.texts("metadata", "finalizers")).containsExactly("x/b", "x/a");
    assertThat(Finalizers.with(both, "x/b")).isSameAs(both);
    assertThat(Finalizers.has(both, "x/a")).isTrue();
    assertThat(Finalizers.has(both, "x/c")).isFalse();
  }

  @Test
  void removalKeepsTheOthersAndLeavesNoEmptyList() {
    ObjectValue one = Finalizers.with(PLAIN, "x/a");
    assertThat(Finalizers.without(Finalizers.with(one, "x/b"), "x/b")).isEqualTo(one);
    assertThat(Finalizers.without(one, "x/b")).isSameAs(one);
    assertThat(Finalizers.without(one, "x/a")).isEqualTo(PLAIN);
  }

  @Test
  void deletionBeginsWithTheTimestamp() {
    assertThat(Finalizers.isBeingDeleted(PLAIN)).isFalse();
    assertThat(
            Finalizers.isBeingDeleted(
                PLAIN.withAt(Value.of("2030-01-01T00:00:00Z"), "metadata", "deletionTimestamp")))
        .isTrue();
  }
}
