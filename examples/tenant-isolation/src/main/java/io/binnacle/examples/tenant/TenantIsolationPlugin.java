package io.binnacle.examples.tenant;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.scheduler.SchedulerPlugin;
import io.binnacle.spi.scheduler.SchedulerPluginFactory;
import java.util.List;

/// Offers the scheduler plugin `tenant-isolation`.
public final class TenantIsolationPlugin implements Plugin {

  /// The plugin's `args` in a profile's `pluginConfig`.
  ///
  /// @param label the pod label whose value is the tenant
  public record Args(@Default("tenant") String label) {}

  @Override
  public List<SchedulerPluginFactory<?>> schedulerPlugins() {
    return List.of(new Factory());
  }

  private static final class Factory implements SchedulerPluginFactory<Args> {
    @Override
    public String name() {
      return "tenant-isolation";
    }

    @Override
    public Class<Args> configType() {
      return Args.class;
    }

    @Override
    public SchedulerPlugin create(Args args, PluginContext context) throws SpiException {
      if (args.label().isBlank()) {
        throw SpiException.misconfigured("args.label: must not be empty");
      }
      return new TenantIsolation(args.label());
    }
  }
}
