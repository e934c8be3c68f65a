package io.binnacle.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenamedLoggerTest {
  private static final String ROTATION = "io.binnacle.cluster.rotation.RotationParticipant";
  private static final String WATCH_CACHE = "io.binnacle.kernel.registry.WatchCache";

  private final LoggerContext context = new LoggerContext();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "io.binnacle.kernel.rotation.RotationParticipant",
        "io.binnacle.kernel.rotation",
        "kernel.rotation",
        "io.binnacle.kernel",
        "kernel"
      })
  void aNameOfTheLastReleaseSetsAndResetsTheMovedLogger(String name) {
    ErrorStreamLogging.setLevel(context, Level.INFO);
    LogLevels levels = new LogLevels(context);

    levels.set(levels.find(name), Level.DEBUG);
    assertThat(context.getLogger(ROTATION).getEffectiveLevel()).isEqualTo(Level.DEBUG);
    assertThat(context.getLogger("io.binnacle.cli.Main").getEffectiveLevel()).isEqualTo(Level.INFO);

    levels.reset(levels.find(name));
    assertThat(levels.current().loggers()).isEmpty();
  }

  @Test
  void aPackageThatStillExistsAlsoSelectsItsFormerClasses() {
    var _ = context.getLogger(WATCH_CACHE);
    assertThat(new LogLevels(context).find("kernel")).contains("io.binnacle.kernel", ROTATION);
    assertThat(new LogLevels(context).find("kern")).isEmpty();
  }
}
