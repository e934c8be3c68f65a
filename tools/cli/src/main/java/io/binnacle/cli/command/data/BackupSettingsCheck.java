package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.value.ObjectValue;
import java.io.File;
import java.util.List;
import java.util.Optional;

/// Reports what the settings in a backup refer to, and the backup does not have. A server that
/// lacks such a file or plugin does not start, and names it.
final class BackupSettingsCheck {
  private final CommandCall call;
  private final Configuration configuration;
  private final PluginRegistry plugins;

  private BackupSettingsCheck(CommandCall call, PluginRegistry plugins) {
    this.call = call;
    this.configuration = call.configuration();
    this.plugins = plugins;
  }

  /// Prints a warning for each missing thing, and a note for what only this machine has.
  static void report(Optional<RecoveryFiles> files, CommandCall call, PluginRegistry plugins) {
    Optional<RecordedSettings> settings = files.flatMap(RecoveryFiles::settings);
    if (settings.isEmpty()) {
      call.warn(
          "missing: the server's settings; start it with the flags, files and plugins that it had");
      return;
    }
    BackupSettingsCheck check = new BackupSettingsCheck(call, plugins);
    check.checkFiles(files.orElseThrow(), settings.get());
    check.checkSections(settings.get());
    check.checkPlugins(settings.get());
  }

  /// Returns what the server should have included with its keys.
  static List<String> skippedFiles(RecoveryFiles backup) {
    if (backup.settings().isEmpty()) {
      return List.of("missing: the server's settings");
    }
    // A setting may name a directory.
    return backup.settings().get().files().entrySet().stream()
        .filter(
            file ->
                backup.files().keySet().stream()
                    .noneMatch(name -> (name + "/").startsWith(file.getKey() + "/")))
        .map(file -> "missing: " + file.getValue())
        .toList();
  }

  private void checkFiles(RecoveryFiles files, RecordedSettings settings) {
    for (Setting<?> setting : Setting.values()) {
      // A restore fills in the backup's own key.
      if (SettingsRecorder.isOutput(setting) || setting == Setting.BACKUP_KEY_FILE) {
        continue;
      }
      String value = settings.settings().getOrDefault(setting.key(), "");
      if (setting == Setting.TLS.sniCertKey && !value.isEmpty()) {
        report("the files of " + setting.flag() + " " + value, configuration.isSet(setting));
      }
      for (String path : SettingsRecorder.paths(setting, value)) {
        if (files.contentOf(setting.key(), path).isEmpty()) {
          boolean isReplaced = setting.kind() == Setting.Kind.PATH && configuration.isSet(setting);
          String current = isReplaced ? configuration.text(setting) : path;
          report(current + " for " + setting.flag(), new File(current).exists());
        }
      }
    }
  }

  private void checkSections(RecordedSettings settings) {
    ObjectValue saved = settings.sectionValues().orElse(ObjectValue.empty());
    for (String section : settings.sections()) {
      if (saved.at(section.split("\\.", 2)).isEmpty()) {
        report(
            "the section " + section + " of the configuration file",
            SettingsRecorder.sections(configuration).contains(section));
      }
    }
  }

  private void checkPlugins(RecordedSettings settings) {
    settings
        .plugins()
        .forEach(
            (name, version) ->
                report(
                    "the plugin " + name + " " + version,
                    plugins.plugins().stream().anyMatch(loaded -> loaded.name().equals(name))));
  }

  private void report(String item, boolean isOnThisMachine) {
    if (isOnThisMachine) {
      call.print("note: not in the backup, but on this machine: " + item);
    } else {
      call.warn("missing: " + item);
    }
  }
}
