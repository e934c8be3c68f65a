package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;

/// What the server provides to create the drop-in plugins and extenders that a file names.
public record ExtensionServices(
    SchedulerPluginRegistry plugins, HttpExtender.ClientFactory clients) {
  public static ExtensionServices of(PluginContext context) {
    return new ExtensionServices(context.schedulerPlugins(), context::jsonClient);
  }
}
