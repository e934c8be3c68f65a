package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;

/// What the server provides to check a file, and to create the drop-in plugins and extenders that
/// it names.
public record SchedulerExtensionServices(
    SchedulerPluginRegistry plugins,
    HttpExtender.ClientFactory clients,
    KubernetesFeatures features) {
  public static SchedulerExtensionServices of(PluginContext context) {
    return new SchedulerExtensionServices(
        context.schedulerPlugins(), context::jsonClient, context.kubernetesFeatures());
  }
}
