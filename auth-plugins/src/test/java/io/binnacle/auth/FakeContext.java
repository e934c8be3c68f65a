package io.binnacle.auth;

import io.binnacle.spi.Meters;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PluginContext;
import java.nio.file.Path;
import java.time.Clock;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A context without API objects, which loads files once.
public record FakeContext() implements PluginContext {

  @Override
  public String instanceName() {
    return "fake";
  }

  @Override
  public Path dataDirectory() {
    return Path.of("unused");
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  public RandomGenerator random() {
    return new SplittableRandom(1);
  }

  @Override
  public Meters meters() {
    throw new UnsupportedOperationException("no metrics here");
  }

  @Override
  public ObjectReader objects() {
    throw new UnsupportedOperationException("no objects here");
  }

  @Override
  public void fail(String reason, Throwable cause) {
    throw new AssertionError(reason, cause);
  }
}
