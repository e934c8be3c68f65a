package io.binnacle.settings;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.TreeMap;

/// Flags of kube-apiserver that override keys in the section of an extension.
///
/// @param extension the extension's name
/// @param keys the key of each flag, in the order of the settings
record PluginFlags(String extension, Map<Setting<?>, String> keys) {
  PluginFlags {
    keys = new TreeMap<>(keys);
  }

  /// Returns the choice with the flags that are set. Other extensions stay as they are.
  ExtensionChoice configure(Configuration configuration, ExtensionChoice choice) {
    if (!choice.name().equals(extension)) {
      return choice;
    }
    ObjectValue.Builder section = ObjectValue.builder().putAll(choice.section());
    for (Map.Entry<Setting<?>, String> key : keys.entrySet()) {
      if (configuration.isChanged(key.getKey())) {
        section.put(key.getValue(), configuration.sectionValue(key.getKey()));
      }
    }
    return new ExtensionChoice(choice.name(), section.build(), choice.path(), choice.chosenBy());
  }
}
