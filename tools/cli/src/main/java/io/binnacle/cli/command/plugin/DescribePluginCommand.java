package io.binnacle.cli.command.plugin;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.plugin.ConfigKey;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageEngineFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Prints the configuration keys and the manifests of a plugin.
public final class DescribePluginCommand {
  public static final Parameter NAME = Parameter.positional("NAME", "Name of the plugin.");

  private DescribePluginCommand() {}

  public static int run(CommandCall call) throws SpiException {
    String name = call.arguments().get(NAME.name());
    try (PluginRegistry plugins = call.loadPlugins()) {
      LoadedPlugin plugin =
          plugins.plugins().stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElseThrow(() -> notFound(name, plugins));
      call.print("Name:     " + plugin.name());
      call.print("Version:  " + plugin.version());
      call.print("Source:   " + plugin.source());
      printKeys(call, plugin, plugins);
      List<ManifestObject> objects = PluginObjects.inManifestsOf(plugin);
      if (!objects.isEmpty()) {
        call.print("\nObjects:");
        objects.forEach(object -> call.print("  " + object));
      }
      return ExitStatus.CLEAN;
    }
  }

  private static SpiException notFound(String name, PluginRegistry plugins) {
    return plugins.problems().stream()
        .filter(problem -> problem.plugin().equals(name))
        .findFirst()
        .map(problem -> CommandErrors.usage("the plugin is not loaded: " + problem))
        .orElseGet(
            () ->
                CommandErrors.usage(
                    "there is no plugin \""
                        + name
                        + "\""
                        + Suggestion.of(
                            name, plugins.plugins().stream().map(LoadedPlugin::name).toList())
                        + "; `binnacle plugins` lists them"));
  }

  private record Section(String path, Class<?> type) {}

  private static void printKeys(CommandCall call, LoadedPlugin plugin, PluginRegistry plugins) {
    List<Section> sections = new ArrayList<>();
    sections.add(
        new Section(ExtensionPoint.PLUGINS.key() + "." + plugin.name(), plugin.configType()));
    call.print("\nExtensions:");
    for (LoadedPlugin.ProvidedExtension extension : plugin.extensions()) {
      call.print("  " + extension.point() + "/" + extension.name());
      if (!plugin.shares(extension.factory().configType())) {
        boolean isInProfile = extension.point().equals(ExtensionPoint.SCHEDULING);
        sections.add(
            new Section(
                isInProfile
                    ? "pluginConfig[" + extension.name() + "].args"
                    : extension.point() + "." + extension.name(),
                extension.factory().configType()));
      }
      if (extension.factory() instanceof StorageEngineFactory) {
        sections.add(
            new Section(
                extension.point() + "." + extension.name(),
                plugins.engineWrapper().settingsType()));
      }
    }
    if (sections.stream().allMatch(section -> ConfigKey.of(section.type()).isEmpty())) {
      return;
    }
    TextTable table = new TextTable();
    table.add("KEY", "TYPE", "DEFAULT");
    sections.forEach(
        section -> {
          for (ConfigKey key : ConfigKey.of(section.type())) {
            table.add(
                section.path() + "." + key.path(),
                key.typeName(UnaryOperator.identity()),
                key.isRequired() ? "<required>" : key.defaultValue().orElse("<none>"));
          }
        });
    call.print("");
    table.print(call.out());
  }
}
