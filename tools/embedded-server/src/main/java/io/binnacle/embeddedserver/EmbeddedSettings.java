package io.binnacle.embeddedserver;

import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.flags.SettingFlags;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.EtcdSettings;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.settings.server.KubernetesVersionFlag;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The settings of a control plane within another program: the flags of `binnacle dev`, read as the
/// command line reads them. The environment variables of the program are ignored.
///
/// @param options the options for the server
/// @param plugins the plugins that the options name; closed with the settings
/// @param apiFlags the flags with which another server has the same version, gates and APIs
public record EmbeddedSettings(ServerOptions options, PluginRegistry plugins, List<String> apiFlags)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedSettings.class);

  /// The settings whose defaults differ from those of `binnacle dev`.
  private static final Map<String, String> DEFAULTS =
      Map.of(
          Setting.EPHEMERAL.variable(), "true",
          Setting.SECURE_PORT.variable(), "0");

  /// The log level unless a flag sets it. Only errors are logged, since programs have a log of
  /// their own.
  private static final String QUIET = "error";

  /// The kinds of the settings whose values are files, or may contain some.
  private static final Set<Setting.Kind> FILE_KINDS =
      Set.of(Setting.Kind.PATH, Setting.Kind.REPEATED);

  /// Reads the flags.
  ///
  /// @param jarFolder the directory of the jar, which may contain the directory `plugins`
  /// @param data the data directory
  /// @throws SpiException with the message that the command line would print
  public static EmbeddedSettings of(List<String> flags, Path jarFolder, Path data)
      throws SpiException {
    List<String> ofServer = new ArrayList<>(flags);
    boolean withPluginControllers = ofServer.remove(ControlPlaneProvider.PLUGIN_CONTROLLERS);
    Configuration configuration = parse(ofServer);
    applyLogLevel(configuration);
    return of(configuration, jarFolder, data, withPluginControllers);
  }

  static Configuration parse(List<String> flags) throws SpiException {
    Configuration configuration = SettingFlags.parse("binnacle dev", flags).configuration(DEFAULTS);
    checkKeepsNoData(configuration);
    checkServesNoEtcd(configuration);
    return configuration;
  }

  static void applyLogLevel(Configuration configuration) throws SpiException {
    if (configuration.isSet(Setting.LOG_LEVEL)) {
      ErrorStreamLogging.setLevel(configuration.text(Setting.LOG_LEVEL));
    } else {
      ErrorStreamLogging.setDefaultLevel(QUIET);
    }
  }

  /// Whether the same flags may give another result later, because a file has changed.
  static boolean dependsOnFiles(List<String> flags, Configuration configuration, Path jarFolder) {
    // The parser replaces @FILE with the flags in that file.
    return flags.stream().anyMatch(flag -> flag.startsWith("@"))
        || !configuration.fileName().isEmpty()
        || KubernetesVersionFlag.readsFile(configuration.text(Setting.KUBERNETES_VERSION))
        || Setting.values().stream()
            .anyMatch(each -> FILE_KINDS.contains(each.kind()) && configuration.isSet(each))
        || PluginFolder.besideJar(jarFolder).isPresent();
  }

  static EmbeddedSettings of(Configuration configuration, Path jarFolder, Path data)
      throws SpiException {
    return of(configuration, jarFolder, data, /* withPluginControllers= */ false);
  }

  private static EmbeddedSettings of(
      Configuration given, Path jarFolder, Path data, boolean withPluginControllers)
      throws SpiException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    CommandEnvironment environment = new CommandEnvironment(nowhere, nowhere, DEFAULTS, jarFolder);
    KubernetesSettings.check(
        given,
        warning ->
            LOG.atWarn()
                .addKeyValue("warning", warning)
                .log(
                    "ignoring an item of --kubernetes-version, --feature-gates or --runtime-config"));
    PluginRegistry plugins = PluginFolder.load(given, environment);
    try {
      Configuration configuration =
          withPluginControllers ? PluginControllers.addTo(given, plugins) : given;
      EnabledExtensions.checkSections(configuration, plugins);
      EnabledExtensions extensions = EnabledExtensions.of(configuration);
      extensions.check(plugins);
      ServerOptions options =
          ServerSettings.of(configuration, data, Optional.empty(), extensions, plugins);
      for (String warning : options.manifests().warnings()) {
        LOG.atWarn()
            .addKeyValue("warning", warning)
            .log("manifests read with a warning; check the files of --manifests");
      }
      return new EmbeddedSettings(options, plugins, apiFlags(configuration, options));
    } catch (SpiException | RuntimeException e) {
      plugins.close();
      throw e;
    }
  }

  static List<String> apiFlags(Configuration configuration, ServerOptions options) {
    List<String> flags = new ArrayList<>();
    for (Setting<?> setting : KubernetesSettings.ALL) {
      if (setting.equals(Setting.KUBERNETES_VERSION)) {
        // The setting may refer to a file, such as go.mod.
        flags.add(setting.flag() + "=" + options.release());
      } else if (configuration.isSet(setting)) {
        flags.add(setting.flag() + "=" + configuration.text(setting));
      }
    }
    return List.copyOf(flags);
  }

  private static void checkKeepsNoData(Configuration configuration) throws StartException {
    for (Setting<?> setting : List.of(Setting.DATA_DIR, Setting.BACKUP_DIR)) {
      if (configuration.isSet(setting)) {
        throw refusal(configuration, setting);
      }
    }
    if (!configuration.isTrue(Setting.EPHEMERAL)) {
      throw refusal(configuration, Setting.EPHEMERAL);
    }
    if (configuration.isSet(Setting.STORE)
        && !configuration.text(Setting.STORE).equals(EnabledExtensions.MEMORY)) {
      throw refusal(configuration, Setting.STORE);
    }
  }

  private static void checkServesNoEtcd(Configuration configuration) throws ConfigurationException {
    if (EtcdSettings.isOn(configuration)) {
      throw new ConfigurationException(
          configuration.sourceOf(
              configuration.isTrue(Setting.STORE_ONLY) ? Setting.STORE_ONLY : Setting.ETCD_PORT),
          "cannot be set here: an embedded control plane has no etcd endpoint");
    }
    EtcdSettings.check(configuration);
  }

  private static StartException refusal(Configuration configuration, Setting<?> setting) {
    return new StartException(
        ErrorKind.CALLER,
        configuration.sourceOf(setting)
            + ": cannot be set here: an embedded control plane keeps its objects in memory");
  }

  @Override
  public void close() {
    plugins.close();
  }
}
