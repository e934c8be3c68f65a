package io.binnacle.kernel.plugin;

import io.binnacle.spi.value.ObjectValue;

/// The sections `plugins.NAME` of the configuration, which the extensions of each plugin share.
///
/// @param file the name of the configuration file, for messages; empty without one
public record PluginSections(ObjectValue byPlugin, String file) {
  public static final PluginSections NONE = new PluginSections(ObjectValue.empty(), "");

  String pathOf(String plugin) {
    return (byPlugin.get(plugin).isPresent() ? file + ": " : "")
        + ExtensionPoint.PLUGINS.key()
        + "."
        + plugin;
  }

  <C extends Record> C bind(String plugin, Class<C> type) throws ConfigurationException {
    return ConfigBinder.bind(
        type, byPlugin.object(plugin).orElse(ObjectValue.empty()), pathOf(plugin));
  }
}
