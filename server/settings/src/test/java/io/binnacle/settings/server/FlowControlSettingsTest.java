package io.binnacle.settings.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.options.FlowControlOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FlowControlSettingsTest {
  private static FlowControlOptions options(String reading, String writing, String fair)
      throws Exception {
    return FlowControlSettings.of(
        Configuration.of(
            Map.of(
                Setting.MAX_REQUESTS_INFLIGHT, reading,
                Setting.MAX_MUTATING_REQUESTS_INFLIGHT, writing,
                Setting.ENABLE_PRIORITY_AND_FAIRNESS, fair),
            Map.of(),
            Optional.empty()));
  }

  @Test
  void theDefaultsAreThoseOfKubeApiserver() throws Exception {
    assertThat(FlowControlSettings.of(Configuration.of(Map.of(), Map.of(), Optional.empty())))
        .isEqualTo(FlowControlOptions.defaults());
  }

  @Test
  void fairnessNeedsSeats() throws Exception {
    assertThat(options("0", "1", "true")).isEqualTo(new FlowControlOptions(true, 0, 1));
    assertThat(options("0", "0", "false")).isEqualTo(new FlowControlOptions(false, 0, 0));
    assertThatThrownBy(() -> options("0", "0", "true"))
        .hasMessageContaining("--max-requests-inflight and --max-mutating-requests-inflight");
  }
}
