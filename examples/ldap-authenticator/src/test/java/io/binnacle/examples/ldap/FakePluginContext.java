package io.binnacle.examples.ldap;

import io.binnacle.spi.Meters;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.random.RandomGenerator;

/// The server, as far as the plugin uses it.
record FakePluginContext(Ticker ticker) implements PluginContext {
  @Override
  public RandomGenerator random() {
    return new SecureRandom();
  }

  @Override
  public String readText(Path file) throws SpiException {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read");
    }
  }

  @Override
  public String instanceName() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path dataDirectory() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Clock clock() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Meters meters() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectReader objects() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void fail(String reason, Throwable cause) {
    throw new AssertionError(reason, cause);
  }
}
