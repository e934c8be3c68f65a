package io.binnacle.spi.scheduler;

import io.binnacle.spi.ExtensionFactory;

/// Creates a scheduler plugin. Its configuration is the `args` of the profile's `pluginConfig`
/// entry with the factory's name.
///
/// Every server also creates the plugin at startup and in `config check`, without starting it, to
/// validate the arguments. It then calls [io.binnacle.spi.Checkable#check] if the plugin has it.
///
/// @since 1.3
public interface SchedulerPluginFactory<C extends Record>
    extends ExtensionFactory<C, SchedulerPlugin> {}
