package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReleasedApi;
import org.junit.jupiter.api.Test;

class ReleasedTckTest {
  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("testing/spi-tck"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }
}
