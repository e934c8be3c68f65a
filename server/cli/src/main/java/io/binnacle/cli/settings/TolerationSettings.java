package io.binnacle.cli.settings;

import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Maps kube-apiserver's `--default-*-toleration-seconds` flags to the section of their admission
/// plugin.
final class TolerationSettings {
  static final String PLUGIN = "default-toleration-seconds";

  private static final List<Map.Entry<Setting, String>> KEYS =
      List.of(
          Map.entry(Setting.DEFAULT_NOT_READY_TOLERATION_SECONDS, "not-ready-seconds"),
          Map.entry(Setting.DEFAULT_UNREACHABLE_TOLERATION_SECONDS, "unreachable-seconds"));

  private TolerationSettings() {}

  /// Returns the choice with the flags, which override its keys. Other plugins stay as they are.
  static ExtensionChoice configure(Configuration configuration, ExtensionChoice plugin) {
    if (!plugin.name().equals(PLUGIN)) {
      return plugin;
    }
    ObjectValue.Builder section = ObjectValue.builder().putAll(plugin.section());
    for (Map.Entry<Setting, String> key : KEYS) {
      if (configuration.isChanged(key.getKey())) {
        section.put(key.getValue(), Long.parseLong(configuration.text(key.getKey())));
      }
    }
    return new ExtensionChoice(plugin.name(), section.build(), plugin.path(), plugin.chosenBy());
  }
}
