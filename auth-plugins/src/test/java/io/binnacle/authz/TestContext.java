package io.binnacle.authz;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ReviewClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/// What authorizers get from a server, with a webhook and conditions that the test decides.
///
/// @param webhook answers reviews
/// @param conditions evaluates an expression on the variables
/// @param counters the counters by name and tags
public record TestContext(
    Clock clock, ReviewClient webhook, Conditions conditions, Map<String, DoubleAdder> counters)
    implements FakePluginContext {

  /// Evaluates an expression.
  public interface Conditions {
    Value evaluate(String text, Map<String, Value> variables) throws SpiException;
  }

  public TestContext() {
    this(
        Clock.systemUTC(),
        (review, timeout) -> {
          throw new AssertionError("no webhook here");
        },
        (text, variables) -> {
          throw new AssertionError("no conditions here");
        },
        new ConcurrentHashMap<>());
  }

  @Override
  public String readText(Path file) throws SpiException {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": " + e);
    }
  }

  @Override
  public ObjectValue parseObject(String source, String text) throws SpiException {
    try {
      return (ObjectValue) value(JSONObjectUtils.parse(text));
    } catch (ParseException e) {
      throw SpiException.misconfigured(source + ": " + e.getMessage());
    }
  }

  private static Value value(@Nullable Object parsed) {
    return switch (parsed) {
      case null -> NullValue.NULL;
      case Map<?, ?> map -> {
        ObjectValue.Builder object = ObjectValue.builder();
        map.forEach((name, member) -> object.put(String.valueOf(name), value(member)));
        yield object.build();
      }
      case List<?> list -> new ListValue(list.stream().map(TestContext::value).toList());
      case Boolean flag -> Value.of(flag);
      case Number number -> Value.of(number.longValue());
      default -> Value.of(parsed.toString());
    };
  }

  @Override
  public ReviewClient reviewClient(Path kubeconfig) {
    return webhook;
  }

  @Override
  public ExpressionCompiler expressions(Map<String, ExpressionType> variables) {
    return text ->
        new Expression() {
          @Override
          public String text() {
            return text;
          }

          @Override
          public String resultType() {
            return text.equals("1") ? "int" : "bool";
          }

          @Override
          public boolean reads(String variable, String field) {
            return true;
          }

          @Override
          public Value evaluate(Map<String, Value> values) throws SpiException {
            return conditions.evaluate(text, values);
          }
        };
  }

  @Override
  public Meters meters() {
    return new Meters() {
      @Override
      public Counter counter(String name, String... tags) {
        String key = name + " " + String.join(" ", tags);
        return amount -> counters.computeIfAbsent(key, _ -> new DoubleAdder()).add(amount);
      }

      @Override
      public Timer timer(String name, String... tags) {
        return (Duration _) -> {};
      }

      @Override
      public void gauge(String name, DoubleSupplier value, String... tags) {}

      @Override
      public void counter(String name, DoubleSupplier total, String... tags) {}

      @Override
      public Timer timer(String name, List<Duration> buckets, String... tags) {
        return timer(name, tags);
      }

      @Override
      public InfoMetric info(String name, String label, String... tags) {
        return _ -> {};
      }
    };
  }
}
