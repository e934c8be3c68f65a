package io.binnacle.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LibraryHeapErrorsTest {
  private final LoggerContext context = new LoggerContext();

  private int reportsOf(String logger, Throwable logged) {
    AtomicInteger reports = new AtomicInteger();
    LibraryHeapErrors errors = new LibraryHeapErrors("org.apache.ratis");
    errors.setAction(reports::incrementAndGet);
    errors.decide(
        new LoggingEvent("", context.getLogger(logger), Level.ERROR, "ended", logged, null));
    return reports.get();
  }

  @Test
  void anErrorThatRatisCaughtIsReported() {
    Throwable logged = new IllegalStateException(new OutOfMemoryError("Java heap space"));
    assertThat(reportsOf("org.apache.ratis.server.Worker", logged)).isEqualTo(1);
  }

  @Test
  void otherErrorsAreNot() {
    String worker = "org.apache.ratis.server.Worker";
    assertThat(reportsOf(worker, new IllegalStateException())).isZero();
    assertThat(reportsOf(worker, new OutOfMemoryError("unable to create native thread"))).isZero();
    assertThat(reportsOf("io.binnacle.Any", new OutOfMemoryError("Java heap space"))).isZero();
  }
}
