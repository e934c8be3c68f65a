package io.binnacle.embeddedserver;

import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Adds the default controllers of drop-in plugins to `--controllers`, without the built-in ones
/// that `*` would add.
final class PluginControllers {
  private PluginControllers() {}

  static Configuration addTo(Configuration configuration, PluginRegistry plugins) {
    boolean runsDefaults =
        configuration.isTrue(Setting.DEFAULT_CONTROLLERS)
            || configuration.isTrue(Setting.REAL_NODES);
    if (runsDefaults && !configuration.isSet(Setting.CONTROLLERS)) {
      return configuration;
    }
    List<String> items =
        new ArrayList<>(
            configuration.isSet(Setting.CONTROLLERS)
                ? configuration.list(Setting.CONTROLLERS)
                : List.of());
    int given = items.size();
    for (LoadedPlugin plugin : plugins.plugins()) {
      for (LoadedPlugin.ProvidedExtension extension : plugin.extensions()) {
        if (!plugin.isBuiltIn()
            && extension.factory() instanceof ControllerFactory<?> factory
            && factory.isOnByDefault()
            && !isExcluded(factory, items)) {
          items.add(factory.name());
        }
      }
    }
    return items.size() == given
        ? configuration
        : configuration.withFlag(Setting.CONTROLLERS, String.join(",", items));
  }

  private static boolean isExcluded(ControllerFactory<?> factory, List<String> items) {
    return Stream.concat(Stream.of(factory.name()), factory.aliases().stream())
        .anyMatch(name -> items.contains("-" + name));
  }
}
