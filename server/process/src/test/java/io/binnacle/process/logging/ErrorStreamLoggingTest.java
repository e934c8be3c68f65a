package io.binnacle.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.KeyValuePair;

class ErrorStreamLoggingTest {
  @Test
  void aValueCannotForgeALine() {
    LoggerContext context = new LoggerContext();
    new ErrorStreamLogging().configure(context);
    LoggingEvent event =
        new LoggingEvent(
            "", context.getLogger("a.Requests"), Level.INFO, "slow request", null, new Object[0]);
    event.addKeyValuePair(new KeyValuePair("path", "/a\r\nERROR Store \033[1mis gone"));
    event.addKeyValuePair(new KeyValuePair("status", 200));
    OutputStreamAppender<ILoggingEvent> appender =
        (OutputStreamAppender<ILoggingEvent>)
            context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().next();
    assertThat(new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8))
        .endsWith(
            "INFO  Requests slow request path=\"/a ERROR Store  [1mis gone\" status=\"200\"\n");
    context.stop();
  }
}
