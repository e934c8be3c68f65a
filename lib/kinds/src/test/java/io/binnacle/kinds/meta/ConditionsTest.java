package io.binnacle.kinds.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ConditionsTest {
  private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = FIRST.plusSeconds(60);
  private static final Condition READY = Conditions.of("Ready", Conditions.TRUE, "Started", "");
  private static final Pod POD =
      Conditions.with(Conditions.with(new Pod(), READY, FIRST), READY.withType("Other"), FIRST);

  @Test
  void changesTheTransitionTimeOnlyWithTheStatus() {
    Pod reworded = Conditions.with(POD, READY.withMessage("now"), LATER);
    Pod unready = Conditions.with(POD, READY.withStatus(Conditions.FALSE), LATER);

    assertThat(Conditions.find(reworded, "Ready").flatMap(Condition::lastTransitionTime))
        .contains(FIRST);
    assertThat(Conditions.find(unready, "Ready").flatMap(Condition::lastTransitionTime))
        .contains(LATER);
    assertThat(Conditions.has(reworded, READY)).isFalse();
    assertThat(Conditions.isTrue(unready, "Ready")).isFalse();
    assertThat(unready.status().conditions())
        .extracting(PodCondition::type)
        .containsExactly("Ready", "Other");
    assertThat(Conditions.with(POD, READY, LATER)).isEqualTo(POD);
  }

  @Test
  void removesOnlyTheConditionOfOneType() {
    assertThat(Conditions.without(POD, "Other"))
        .isEqualTo(Conditions.with(new Pod(), READY, FIRST));
    assertThat(Conditions.without(new Pod(), "Ready")).isEqualTo(new Pod());
  }
}
