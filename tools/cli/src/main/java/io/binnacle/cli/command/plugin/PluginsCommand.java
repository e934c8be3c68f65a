package io.binnacle.cli.command.plugin;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TextTable;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginProblem;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import java.util.Comparator;
import java.util.List;

/// Lists the extensions, one per line, with the version and source of their plugins. Marks the
/// active ones, and names the plugins that could not be loaded.
public final class PluginsCommand {
  private PluginsCommand() {}

  public static int run(CommandCall call) throws SpiException {
    try (PluginRegistry plugins = call.loadPlugins()) {
      EnabledExtensions enabledExtensions =
          EnabledExtensions.of(call.configuration()).withDefaultsOf(plugins, call.configuration());
      TextTable table = new TextTable();
      table.add("NAME", "VERSION", "OFFERS", "SOURCE");
      for (LoadedPlugin plugin : dropInsFirst(plugins.plugins())) {
        if (plugin.extensions().isEmpty()) {
          table.add(plugin.name(), plugin.version(), "<none>", plugin.source());
        }
        for (LoadedPlugin.ProvidedExtension extension : plugin.extensions()) {
          boolean active =
              enabledExtensions.isEnabled(extension.point(), extension.name())
                  || (extension.point().equals(ExtensionPoint.ENCRYPTION)
                      && call.configuration()
                          .section(ExtensionPoint.ENCRYPTION, extension.name())
                          .isPresent());
          String offer = extension.point() + "/" + extension.name() + (active ? " (active)" : "");
          table.add(plugin.name(), plugin.version(), offer, plugin.source());
        }
      }
      table.print(call.out());
      for (PluginProblem problem : plugins.problems()) {
        call.print("not loaded: " + problem);
      }
      return ExitStatus.CLEAN;
    }
  }

  private static List<LoadedPlugin> dropInsFirst(List<LoadedPlugin> plugins) {
    return plugins.stream().sorted(Comparator.comparing(LoadedPlugin::isBuiltIn)).toList();
  }
}
