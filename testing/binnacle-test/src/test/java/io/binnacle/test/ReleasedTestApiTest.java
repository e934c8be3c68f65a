package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReleasedApi;
import org.junit.jupiter.api.Test;

class ReleasedTestApiTest {
  @Test
  void patternsSwitchesAndLambdasOfUsersStillCompile() throws Exception {
    assertThat(ReleasedApi.breaks("testing/binnacle-test"))
        .as("breaking changes; see spi/released/README.md")
        .isEmpty();
  }
}
