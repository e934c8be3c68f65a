package com.example.myplugin;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// What the jar offers. The server finds this class by `META-INF/services/io.binnacle.spi.Plugin`.
public final class MyPlugin implements Plugin {

  /// The section `admission.replica-limit` of the configuration file.
  ///
  /// @param maxReplicas how many replicas a Deployment may have
  public record Config(@Default("10") int maxReplicas) {
    public Config {
      if (maxReplicas < 1) {
        throw new IllegalArgumentException("max-replicas must be at least 1");
      }
    }
  }

  /// [Plugin] has such a method for each sort of extension.
  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }

  private static final class Factory implements AdmissionFactory<Config> {
    @Override
    public String name() {
      return "replica-limit";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    /// No I/O here: an extension that needs some implements [io.binnacle.spi.Lifecycle].
    @Override
    public AdmissionPlugin create(Config config, PluginContext context) {
      return new ReplicaLimit(config.maxReplicas());
    }
  }
}
