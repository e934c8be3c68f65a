package io.binnacle.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class JsonLinesTest {
  private final LoggerContext context = new LoggerContext();

  @Test
  void aMessageIsOneLineWithTheFieldsOfKubernetes() {
    LoggingEvent event =
        new LoggingEvent("", context.getLogger("a.Requests"), Level.INFO, "slow", null, null);
    event.setInstant(Instant.ofEpochSecond(1_700_000_000, 123_500_000));
    event.addKeyValuePair(new KeyValuePair("path", "/a\n\"b"));
    event.addKeyValuePair(new KeyValuePair("status", 200));
    assertThat(new String(new JsonLines().encode(event), StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"ts":1700000000123.5,"level":"info","logger":"Requests","msg":"slow","v":0,\
            "path":"/a\\n\\"b","status":200}
            """);
  }

  @Test
  void anErrorHasItsCauseAndNoVerbosity() {
    Throwable cause = new IllegalStateException("no space");
    LoggingEvent event =
        new LoggingEvent("", context.getLogger("a.Store"), Level.ERROR, "failed", cause, null);
    ObjectValue line = JsonReader.readStored(new JsonLines().encode(event));
    assertThat(line.text("err")).contains("no space");
    assertThat(line.text("stacktrace").orElseThrow()).contains("JsonLinesTest");
    assertThat(line.has("v")).isFalse();
  }
}
