package io.binnacle.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReleasedApi;
import org.junit.jupiter.api.Test;

class ReleasedSpiTest {
  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("spi"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }
}
