package io.binnacle.server.extension;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.scheduler.SchedulerPlugin;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.function.BiFunction;

/// Lets the scheduler create the plugins that its profiles enable.
final class InstalledSchedulerPlugins implements SchedulerPluginRegistry {
  private final PluginRegistry plugins;
  private final PluginFailureLog failures;
  private final BiFunction<LoadedPlugin, String, PluginContext> contexts;

  /// @param contexts returns the context for an extension by its plugin and its name
  InstalledSchedulerPlugins(
      PluginRegistry plugins,
      PluginFailureLog failures,
      BiFunction<LoadedPlugin, String, PluginContext> contexts) {
    this.plugins = plugins;
    this.failures = failures;
    this.contexts = contexts;
  }

  @Override
  public List<String> names() {
    return plugins.names(ExtensionPoint.SCHEDULING);
  }

  @Override
  public SchedulerPlugin create(String name, ObjectValue args) throws SpiException {
    ExtensionChoice choice = new ExtensionChoice(name, args, "args", "the scheduler's profile");
    return plugins.create(
        ExtensionPoint.SCHEDULING,
        choice,
        contexts.apply(plugins.pluginOf(ExtensionPoint.SCHEDULING, choice), name),
        failures);
  }
}
