package io.binnacle.spi.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ConditionsTest {
  private static final Instant FIRST = Instant.parse("2030-01-01T00:00:00.5Z");
  private static final Instant LATER = Instant.parse("2030-01-02T00:00:00Z");
  private static final ObjectValue READY =
      Conditions.with(
          ObjectValue.empty().withAt(Value.of(3), "metadata", "generation"),
          "Ready",
          true,
          "Done",
          "",
          FIRST);

  private static ObjectValue ready(ObjectValue object) {
    return Conditions.find(object, "Ready").orElseThrow();
  }

  @Test
  void aConditionHasTheGenerationAndWholeSeconds() {
    assertThat(ready(READY).integer("observedGeneration")).contains(3L);
    assertThat(ready(READY).text("lastTransitionTime")).contains("2030-01-01T00:00:00Z");
    assertThat(Conditions.isTrue(READY, "Ready")).isTrue();
    assertThat(Conditions.isTrue(READY, "Other")).isFalse();
  }

  @Test
  void theTimeChangesOnlyWithTheStatus() {
    assertThat(Conditions.with(READY, "Ready", true, "Done", "", LATER)).isEqualTo(READY);
    ObjectValue explained = Conditions.with(READY, "Ready", true, "Again", "twice", LATER);
    assertThat(ready(explained).text("reason")).contains("Again");
    assertThat(ready(explained).text("lastTransitionTime")).contains("2030-01-01T00:00:00Z");
    ObjectValue failed = Conditions.with(READY, "Ready", false, "Lost", "", LATER);
    assertThat(ready(failed).text("lastTransitionTime")).contains("2030-01-02T00:00:00Z");
    assertThat(Conditions.isTrue(failed, "Ready")).isFalse();
  }

  @Test
  void otherConditionsKeepTheirPlaces() {
    ObjectValue two = Conditions.with(READY, "Synced", true, "Done", "", FIRST);
    assertThat(
            Conditions.with(two, "Ready", false, "Lost", "", LATER).objects("status", "conditions"))
        .map(condition -> condition.text("type").orElseThrow())
        .containsExactly("Ready", "Synced");
    assertThat(Conditions.without(two, "Synced")).isEqualTo(READY);
    assertThat(Conditions.without(two, "Other")).isSameAs(two);
  }
}
