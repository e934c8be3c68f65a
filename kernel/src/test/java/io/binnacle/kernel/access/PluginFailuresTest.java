package io.binnacle.kernel.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class PluginFailuresTest {
  private static Level levelOf(Exception cause) {
    return PluginFailures.logLevel(new SpiException(ErrorKind.UNAVAILABLE, "DOWN", "down", cause));
  }

  @Test
  void anUnavailableServerIsNotWorthAWarningForEachRequest() {
    assertThat(levelOf(ApiErrors.unavailable("the server is starting", 1))).isEqualTo(Level.DEBUG);
    assertThat(levelOf(ApiErrors.internal("cannot decrypt"))).isEqualTo(Level.WARN);
    assertThat(levelOf(new IOException("the directory is down"))).isEqualTo(Level.WARN);
  }
}
