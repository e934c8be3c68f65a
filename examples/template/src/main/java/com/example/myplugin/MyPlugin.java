package com.example.myplugin;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// What the jar offers. The server finds this class by `META-INF/services/io.binnacle.spi.Plugin`.
public final class MyPlugin implements Plugin {

  /// The section `plugins.my-plugin` of the configuration file.
  ///
  /// @param maxReplicas how many replicas a Deployment may have
  public record Config(@Default("10") int maxReplicas) {
    public Config {
      if (maxReplicas < 1) {
        throw new IllegalArgumentException("max-replicas must be at least 1");
      }
    }
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  /// [Plugin] has such a method for each type of extension. Do no I/O in a factory: an extension
  /// that needs some implements [io.binnacle.spi.Lifecycle].
  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        AdmissionFactory.of(
            "replica-limit", Config.class, (config, _) -> new ReplicaLimit(config.maxReplicas())));
  }
}
