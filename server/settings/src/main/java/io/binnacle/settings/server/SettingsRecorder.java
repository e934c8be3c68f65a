package io.binnacle.settings.server;

import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFileSource;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records a server's settings in its data directory, for backups.
public final class SettingsRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsRecorder.class);

  /// The settings that a restored server must not inherit. It gets its version from the store.
  private static final Set<Setting<?>> OMITTED =
      Set.of(
          Setting.DATA_DIR,
          Setting.EPHEMERAL,
          Setting.KUBERNETES_VERSION,
          Setting.KUBECONFIG,
          Setting.CONTEXT,
          Setting.SERVERS,
          Setting.CLUSTER_SECRET_FILE,
          Setting.INIT,
          Setting.JOIN,
          Setting.CA_HASH,
          Setting.LEARNER);

  /// The topics whose files a backup includes. Others have code, the backup's own key, or the
  /// credentials of an external store.
  private static final Set<Topic> INCLUDED_FILES =
      EnumSet.of(
          Topic.TLS,
          Topic.AUTHENTICATION,
          Topic.OIDC,
          Topic.SERVICE_ACCOUNTS,
          Topic.AUTHORIZATION,
          Topic.ADMISSION,
          Topic.AUDIT,
          Topic.ENCRYPTION,
          Topic.KUBELETS,
          Topic.LOGGING);

  private SettingsRecorder() {}

  /// Writes the record. A failure is only logged, so that a server with a full disk still starts.
  public static void record(Configuration configuration, PluginRegistry plugins, Path data)
      throws ConfigurationException {
    Map<String, String> settings = settings(configuration);
    // A restored server uses the store that `restore` has filled, not the original's.
    Setting.ETCD_STORE.all().forEach(setting -> settings.remove(setting.key()));
    try {
      ObjectValue sections = configuration.allSections().without(ExtensionPoint.STORAGE.key());
      new RecordedSettings(
              settings,
              files(settings),
              sections(configuration),
              Optional.of(sections).filter(found -> !found.isEmpty()),
              versions(plugins))
          .writeTo(data);
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("reason", FileErrors.reason(e, data))
          .log("cannot record the settings; backups do not include them until the next restart");
    }
  }

  /// Returns the source of a backup's keys and settings. The record in a directory that another
  /// user can modify may name any file, so it adds no outside file to those in `configuration`.
  public static RecoveryFileSource recoveryFiles(Configuration configuration, Path data)
      throws ConfigurationException {
    Set<String> configured = Set.copyOf(files(settings(configuration)).values());
    return new RecoveryFileSource(
        data,
        file -> configured.contains(file.toString()) || DirectoryTrust.mayRead(data, file),
        files -> RecoveryFileCheck.atBackup(files, data));
  }

  /// Whether a restored server inherits a setting.
  public static boolean isRecorded(Setting<?> setting) {
    return !setting.isSecret()
        && !OMITTED.contains(setting)
        && !Setting.ETCD_STORE.all().contains(setting);
  }

  /// Returns the paths in the value of a setting; none if it is not a path or a list of paths.
  public static List<String> paths(Setting<?> setting, String value) {
    if (setting == Setting.SERVICE_ACCOUNTS.keyFile || setting == Setting.MANIFESTS) {
      return setting.split(value);
    }
    boolean isStandardOutput = setting == Setting.AUDIT.logPath && value.equals("-");
    return setting.kind() == Setting.Kind.PATH && !value.isEmpty() && !isStandardOutput
        ? List.of(value)
        : List.of();
  }

  /// Whether the server creates the file or directory of a setting.
  public static boolean isOutput(Setting<?> setting) {
    return setting == Setting.AUDIT.logPath || setting == Setting.BACKUP_DIR;
  }

  /// Returns the settings that are not defaults, by configuration key and with absolute paths.
  public static Map<String, String> settings(Configuration configuration)
      throws ConfigurationException {
    Map<String, String> settings = new HashMap<>();
    for (Setting<?> setting : Setting.values()) {
      if (configuration.value(setting).isDefault()
          || setting.isSecret()
          || OMITTED.contains(setting)) {
        continue;
      }
      List<String> paths = new ArrayList<>();
      for (String path : paths(setting, configuration.text(setting))) {
        paths.add(configuration.parsePath(setting, path).toAbsolutePath().toString());
      }
      settings.put(
          setting.key(), paths.isEmpty() ? configuration.text(setting) : setting.join(paths));
    }
    return settings;
  }

  private static Map<String, String> files(Map<String, String> settings) {
    Map<String, String> files = new HashMap<>();
    for (Setting<?> setting : Setting.values()) {
      if (INCLUDED_FILES.contains(setting.topic()) && !isOutput(setting)) {
        List<String> paths = paths(setting, settings.getOrDefault(setting.key(), ""));
        for (int i = 0; i < paths.size(); i++) {
          String name = setting.key() + (i == 0 ? "" : "-" + (i + 1));
          files.put(RecoveryFiles.CONFIGURATION + "/" + name, paths.get(i));
        }
      }
    }
    return files;
  }

  /// Returns the names of the sections in the configuration file, such as `storage.postgres`.
  public static List<String> sections(Configuration configuration) {
    return ExtensionPoint.WITH_SECTION.stream()
        .flatMap(
            point ->
                configuration.sections(point).names().stream()
                    .map(name -> point.key() + "." + name))
        .toList();
  }

  private static Map<String, String> versions(PluginRegistry plugins) {
    Map<String, String> versions = new HashMap<>();
    for (LoadedPlugin plugin : plugins.plugins()) {
      if (!plugin.isBuiltIn()) {
        versions.put(plugin.name(), plugin.version());
      }
    }
    return versions;
  }
}
