package io.binnacle.spi.scheduler;

import io.binnacle.spi.ExtensionFactory;

/// Creates a scheduler plugin. Its configuration is the `args` of the profile's `pluginConfig`
/// entry with the factory's name.
///
/// Every server also creates the plugin at startup and in `config check`, without starting it, to
/// validate the arguments. It then calls [io.binnacle.spi.Checkable#check] if the plugin has it.
public interface SchedulerPluginFactory<C extends Record>
    extends ExtensionFactory<C, SchedulerPlugin> {

  /// Returns a factory that calls a function.
  static <C extends Record> SchedulerPluginFactory<C> of(
      String name, Class<C> configType, Creator<C, SchedulerPlugin> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, SchedulerPlugin> creator)
        implements SchedulerPluginFactory<C>, Delegating<C, SchedulerPlugin> {}
    return new Factory<>(name, configType, creator);
  }
}
