package io.binnacle.apimachinery;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.Meters;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.KubernetesFeatures;
import java.nio.file.Path;
import java.time.Clock;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A context without files and API objects. A test overrides what its plugin needs.
public interface FakePluginContext extends PluginContext {
  @Override
  default String instanceName() {
    return "test";
  }

  @Override
  default Path dataDirectory() {
    throw new UnsupportedOperationException("this context has no directory");
  }

  @Override
  default Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  default RandomGenerator random() {
    return new SplittableRandom(1);
  }

  @Override
  default Meters meters() {
    return Meters.none();
  }

  @Override
  default KubernetesFeatures kubernetesFeatures() {
    return KubernetesRelease.DEFAULT.defaults();
  }

  @Override
  default ObjectReader objects() {
    throw new UnsupportedOperationException("this context has no objects");
  }

  @Override
  default void fail(String reason, Throwable cause) {
    throw new AssertionError(reason, cause);
  }
}
