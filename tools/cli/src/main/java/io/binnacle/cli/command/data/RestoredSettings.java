package io.binnacle.cli.command.data;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The configuration file that `restore` writes. Whoever has a backup's key can forge its settings,
/// so those that could run code become comments.
///
/// @param active the values by configuration key
/// @param disabled the values that are written as comments
record RestoredSettings(Map<String, Value> active, Map<String, Value> disabled) {
  /// @param recorded the backup's settings
  /// @param overrides the settings of the command, which the user has chosen
  /// @param restoredPath returns where a file of a setting is after the restore
  static RestoredSettings of(
      Map<String, String> recorded,
      Map<String, String> overrides,
      BiFunction<Setting<?>, String, String> restoredPath) {
    Map<String, Value> active = new TreeMap<>();
    Map<String, Value> disabled = new TreeMap<>();
    recorded.forEach((key, value) -> disabled.put(key, Value.of(value)));
    for (Setting<?> setting : Setting.values()) {
      String key = setting.key();
      String saved = recorded.getOrDefault(key, "");
      String chosen = overrides.getOrDefault(key, "");
      boolean isInherited = recorded.containsKey(key) && isSafe(setting, saved);
      // An unchanged path must keep referring to the restored file.
      if (isInherited && (chosen.isEmpty() || chosen.equals(saved))) {
        List<String> paths =
            SettingsRecorder.paths(setting, saved).stream()
                .map(path -> restoredPath.apply(setting, path))
                .toList();
        active.put(key, Value.of(paths.isEmpty() ? saved : setting.join(paths)));
      } else if (!chosen.isEmpty()) {
        active.put(key, Value.of(chosen));
      }
    }
    disabled.keySet().removeAll(active.keySet());
    return new RestoredSettings(active, disabled);
  }

  /// Adds the sections of extensions.
  ///
  /// @param recorded those of the backup
  /// @param chosen those of the command's configuration file, which replace them
  RestoredSettings withSections(ObjectValue recorded, ObjectValue chosen) {
    Map<String, Value> enabled = new TreeMap<>(active);
    Map<String, Value> commented = new TreeMap<>(disabled);
    for (ExtensionPoint<?> point : ExtensionPoint.WITH_SECTION) {
      String key = point.key();
      if (chosen.has(key)) {
        enabled.put(key, chosen.get(key).orElseThrow());
      } else {
        // An audit sink can write the text of requests to any file.
        Map<String, Value> target = point.equals(ExtensionPoint.AUDIT) ? commented : enabled;
        recorded.object(key).ifPresent(sections -> target.put(key, sections));
      }
    }
    return new RestoredSettings(enabled, commented);
  }

  private static boolean isSafe(Setting<?> setting, String value) {
    if (setting == Setting.BACKUP_HOOK || setting == Setting.PLUGINS_DIR) {
      return value.isEmpty();
    }
    if (setting == Setting.AUDIT.logPath) {
      // Requests would append their text to a file such as ~/.profile, which a shell runs.
      return value.matches("|-|/dev/std(out|err)|.*\\.(log|jsonl?)");
    }
    // Among the others is `kubeconfig`, whose exec plugin the commands would run.
    return SettingsRecorder.isRecorded(setting);
  }

  String text() {
    String text =
        "# The settings of the server that was backed up. Check its addresses before you start.\n"
            + yaml(active);
    if (disabled.isEmpty()) {
      return text;
    }
    // YAML has more line breaks than String.lines().
    return Stream.of(yaml(disabled).split("\\R"))
        .collect(
            Collectors.joining(
                "\n# ",
                text + "\n# These settings could run code. Enable them only if you trust them.\n# ",
                "\n"));
  }

  private static String yaml(Map<String, Value> settings) {
    ObjectValue.Builder yaml = ObjectValue.builder();
    settings.forEach(yaml::put);
    return YamlWriter.text(yaml.build());
  }
}
