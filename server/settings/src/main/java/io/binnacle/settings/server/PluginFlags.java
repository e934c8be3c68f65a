package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Flags of kube-apiserver that override keys in the section of an extension.
///
/// @param extension the extension's name
/// @param keys the key of each flag
record PluginFlags(String extension, List<Map.Entry<Setting<?>, String>> keys) {
  static final PluginFlags TOLERATIONS =
      new PluginFlags(
          "default-toleration-seconds",
          List.of(
              Map.entry(Setting.DEFAULT_NOT_READY_TOLERATION_SECONDS, "not-ready-seconds"),
              Map.entry(Setting.DEFAULT_UNREACHABLE_TOLERATION_SECONDS, "unreachable-seconds")));

  static final PluginFlags ETCD_STORE =
      new PluginFlags(
          EtcdStoreSettings.STORE,
          EtcdStoreSettings.ALL.stream()
              .<Map.Entry<Setting<?>, String>>map(
                  setting -> Map.entry(setting, setting.flag().substring("--etcd-".length())))
              .toList());

  /// Returns the choice with the flags that are set. Other extensions stay as they are.
  ExtensionChoice configure(Configuration configuration, ExtensionChoice choice) {
    if (!choice.name().equals(extension)) {
      return choice;
    }
    ObjectValue.Builder section = ObjectValue.builder().putAll(choice.section());
    for (Map.Entry<Setting<?>, String> key : keys) {
      if (configuration.isChanged(key.getKey())) {
        section.put(key.getValue(), configuration.sectionValue(key.getKey()));
      }
    }
    return new ExtensionChoice(choice.name(), section.build(), choice.path(), choice.chosenBy());
  }
}
