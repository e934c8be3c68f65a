package io.binnacle.cli.command.server;

import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.options.ControllerOptions;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerOptions;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Loads `--manifests` into a temporary server, for the mistakes that show only in a cluster: a
/// missing Namespace or CRD, or a rejection by admission. That server has no port, and none of the
/// settings that would write to the user's files.
final class ManifestDryRun {

  /// The settings that decide whether an object is accepted.
  private static final List<Setting<?>> KEPT =
      List.of(
          Setting.ADMISSION.enable,
          Setting.ADMISSION.disable,
          Setting.ADMISSION.configFile,
          Setting.SERVICE_CLUSTER_IP_RANGE,
          Setting.SERVICE_NODE_PORT_RANGE);

  private ManifestDryRun() {}

  /// Whether the server would start with no objects. In any other cluster, manifests can depend on
  /// objects that a temporary server lacks.
  static boolean startsEmpty(Configuration configuration, ServerOptions options)
      throws StartException {
    return EnabledExtensions.LOCAL_STORES.contains(options.storage().name())
        && !configuration.isSet(Setting.JOIN)
        && (configuration.isTrue(Setting.EPHEMERAL)
            || !DataDirectory.hasStore(options.dataDirectory()));
  }

  /// @throws SpiException with the message that startup would fail with
  static void run(Configuration configuration, ServerOptions options, PluginRegistry plugins)
      throws SpiException {
    if (!configuration.isSet(Setting.LOG_LEVEL)) {
      ErrorStreamLogging.setLevel("warn");
    }
    Configuration temporary = temporaryConfiguration(configuration, options);
    EnabledExtensions extensions = EnabledExtensions.of(temporary);
    ServerOptions dryRun =
        ServerSettings.of(
                temporary,
                MemoryDirectory.create(),
                Optional.empty(),
                extensions,
                plugins,
                options.manifests())
            .withKubernetes(options.kubernetes());
    try {
      BinnacleServer.start(dryRun, plugins, ServerEnvironment.ofProcess().withoutListening())
          .close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw StartException.stopped();
    }
  }

  private static Configuration temporaryConfiguration(
      Configuration configuration, ServerOptions options) throws SpiException {
    Map<Setting<?>, String> flags = new TreeMap<>();
    KEPT.stream()
        .filter(configuration::isSet)
        .forEach(setting -> flags.put(setting, configuration.text(setting)));
    flags.put(Setting.EPHEMERAL, "true");
    flags.put(Setting.KUBERNETES_VERSION, options.kubernetes().features().version().majorMinor());
    if (options.controllers().includes(ControllerOptions.SERVICE_ACCOUNTS)) {
      flags.put(Setting.CONTROLLERS, ControllerOptions.SERVICE_ACCOUNTS);
    }
    ExtensionPoint<?> admission = ExtensionPoint.ADMISSION;
    ObjectValue sections = ObjectValue.of(admission.key(), configuration.sections(admission));
    return Configuration.of(
        flags, Map.of(), Optional.of(ConfigurationFile.of(configuration.fileName(), sections)));
  }
}
