package io.binnacle.examples.tenant;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.scheduler.SchedulerPluginFactory;
import java.util.List;

/// Offers the scheduler plugin `tenant-isolation`.
public final class TenantIsolationPlugin implements Plugin {

  /// The plugin's `args` in a profile's `pluginConfig`.
  ///
  /// @param label the pod label whose value is the tenant
  public record Args(@Default("tenant") String label) {
    public Args {
      if (label.isBlank()) {
        throw new IllegalArgumentException("label must not be empty");
      }
    }
  }

  @Override
  public List<SchedulerPluginFactory<?>> schedulerPlugins() {
    return List.of(
        SchedulerPluginFactory.of(
            "tenant-isolation", Args.class, (args, _) -> new TenantIsolation(args.label())));
  }
}
