package io.binnacle.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.slf4j.event.KeyValuePair;

/// Writes each message as a line of JSON with the fields of Kubernetes' JSON logs: `ts` in
/// milliseconds, `logger`, `msg`, `v` or `err`, and the key-values. They have no level; here
/// `level` tells it.
final class JsonLines extends EncoderBase<ILoggingEvent> {
  private static final byte[] NOTHING = {};
  private static final int NANOS_OF_MICRO = 1000;
  private static final int DEBUG_VERBOSITY = 4;
  private static final int TRACE_VERBOSITY = 6;

  @Override
  public byte[] headerBytes() {
    return NOTHING;
  }

  @Override
  public byte[] footerBytes() {
    return NOTHING;
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    String logger = event.getLoggerName();
    ObjectValue.Builder line =
        ObjectValue.builder()
            .put("ts", NumberValue.of(milliseconds(event)))
            .put("level", event.getLevel().toString().toLowerCase(Locale.ROOT))
            .put("logger", logger.substring(logger.lastIndexOf('.') + 1))
            .put("msg", event.getFormattedMessage());
    if (!event.getLevel().isGreaterOrEqual(Level.ERROR)) {
      line.put("v", Value.of(verbosity(event.getLevel())));
    }
    List<KeyValuePair> pairs = event.getKeyValuePairs();
    if (pairs != null) {
      pairs.forEach(pair -> line.put(pair.key, value(pair.value)));
    }
    if (event.getThrowableProxy() != null) {
      line.put("err", String.valueOf(event.getThrowableProxy().getMessage()));
      line.put("stacktrace", ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
    return (JsonWriter.text(line.build()) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static double milliseconds(ILoggingEvent event) {
    long micros = event.getNanoseconds() / NANOS_OF_MICRO % 1000;
    return BigDecimal.valueOf(event.getTimeStamp() * 1000 + micros, 3).doubleValue();
  }

  private static int verbosity(Level level) {
    return switch (level.toInt()) {
      case Level.DEBUG_INT -> DEBUG_VERBOSITY;
      case Level.TRACE_INT -> TRACE_VERBOSITY;
      default -> 0;
    };
  }

  /// Returns the level that logs the messages with up to this verbosity.
  static Level levelOf(long verbosity) {
    if (verbosity >= TRACE_VERBOSITY) {
      return Level.TRACE;
    }
    return verbosity >= DEBUG_VERBOSITY ? Level.DEBUG : Level.INFO;
  }

  private static Value value(Object value) {
    return switch (value) {
      case Integer number -> Value.of(number);
      case Long number -> Value.of(number);
      case Boolean flag -> Value.of(flag);
      case null -> Value.of("null");
      default -> Value.of(value.toString());
    };
  }
}
