package io.binnacle.plugintest;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReleasedApi;
import org.junit.jupiter.api.Test;

class ReleasedPluginTestApiTest {
  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("testing/plugin-test"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }
}
