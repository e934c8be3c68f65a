package io.binnacle.settings.server;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.write.ObjectSizeLimit;
import io.binnacle.server.options.ResourceOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.NameList;
import io.binnacle.settings.Setting;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// Reads the options of single built-in resources from the configuration.
final class ResourceSettings {
  private ResourceSettings() {}

  /// @param installedApis the names of all API extensions
  static ResourceOptions of(Configuration configuration, List<String> installedApis)
      throws ConfigurationException {
    return new ResourceOptions(
        NodePortRange.parse(configuration.get(Setting.SERVICE_NODE_PORT_RANGE)).orElseThrow(),
        // kube-apiserver drops fractions of a second too.
        configuration.get(Setting.EVENT_TTL).truncatedTo(ChronoUnit.SECONDS),
        configuration.get(Setting.ENDPOINT_RECONCILER_TYPE).equals("lease"),
        new ObjectSizeLimit(configuration.get(Setting.MAX_OBJECT_SIZE)),
        apis(configuration, installedApis));
  }

  private static List<ExtensionChoice> apis(Configuration configuration, List<String> installed)
      throws ConfigurationException {
    List<String> disabled = configuration.list(Setting.DISABLE_APIS);
    NameList enabled = new NameList(configuration.list(Setting.ENABLE_APIS));
    requireInstalled(configuration, Setting.DISABLE_APIS, disabled, installed);
    requireInstalled(configuration, Setting.ENABLE_APIS, enabled.added(), installed);
    requireInstalled(configuration, Setting.ENABLE_APIS, enabled.removed(), installed);
    return installed.stream()
        .filter(enabled.select(installed)::contains)
        .filter(name -> !disabled.contains(name))
        .map(name -> configuration.choice(ExtensionPoint.APIS, name, Setting.PLUGINS_DIR))
        .toList();
  }

  private static void requireInstalled(
      Configuration configuration, Setting<?> setting, List<String> names, List<String> installed)
      throws ConfigurationException {
    for (String name : names) {
      if (!installed.contains(name)) {
        throw configuration.error(
            setting,
            "no plugin has the API extension \"" + name + "\"" + Suggestion.of(name, installed));
      }
    }
  }
}
