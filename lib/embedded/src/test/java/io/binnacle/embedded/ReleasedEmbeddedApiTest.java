package io.binnacle.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReleasedApi;
import org.junit.jupiter.api.Test;

class ReleasedEmbeddedApiTest {
  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("lib/embedded"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }
}
