package io.binnacle.cli.command.server;

import io.binnacle.apis.KubernetesApi;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.process.logging.ErrorStreamLogging;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerOptions;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Loads manifests into a temporary server, for the mistakes that show only in a cluster: a missing
/// Namespace or CRD, or a rejection by admission. That server has no port, and none of the settings
/// that would write to the user's files.
final class ManifestDryRun {

  /// The settings that decide whether an object is accepted.
  static final List<Setting<?>> KEPT =
      List.of(
          Setting.ADMISSION.enable,
          Setting.ADMISSION.disable,
          Setting.ADMISSION.configFile,
          Setting.MAX_OBJECT_SIZE,
          Setting.SERVICE_CLUSTER_IP_RANGE,
          Setting.SERVICE_NODE_PORT_RANGE);

  private static final List<String> WEBHOOK_PLUGINS =
      List.of("mutating-admission-webhook", "validating-admission-webhook", "image-policy-webhook");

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
    Map<Setting<?>, String> flags = new TreeMap<>();
    if (options.controllers().includes(ControllerOptions.SERVICE_ACCOUNTS)) {
      flags.put(Setting.CONTROLLERS, ControllerOptions.SERVICE_ACCOUNTS);
    }
    try {
      start(configuration, flags, options.kubernetes(), options.manifests(), plugins).close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw StartException.stopped();
    }
  }

  /// Starts an empty server that calls no admission webhooks.
  static ValidationServer startForValidation(
      Configuration configuration, KubernetesApi kubernetes, PluginRegistry plugins)
      throws SpiException, InterruptedException {
    Map<Setting<?>, String> flags =
        Map.of(
            Setting.ADMISSION.enable,
                joined(configuration.list(Setting.ADMISSION.enable), List.of("service-account")),
            Setting.ADMISSION.disable,
                joined(configuration.list(Setting.ADMISSION.disable), WEBHOOK_PLUGINS));
    return new ValidationServer(
        start(configuration, flags, kubernetes, StartupManifests.NONE, plugins));
  }

  private static String joined(List<String> configured, List<String> added) {
    return Stream.concat(configured.stream(), added.stream())
        .distinct()
        .collect(Collectors.joining(","));
  }

  private static BinnacleServer start(
      Configuration configuration,
      Map<Setting<?>, String> overrides,
      KubernetesApi kubernetes,
      StartupManifests manifests,
      PluginRegistry plugins)
      throws SpiException, InterruptedException {
    if (!configuration.isSet(Setting.LOG_LEVEL)) {
      ErrorStreamLogging.setLevel("warn");
    }
    Configuration temporary = temporaryConfiguration(configuration, overrides, kubernetes);
    ServerOptions options =
        ServerSettings.of(
                temporary,
                MemoryDirectory.create(),
                Optional.empty(),
                EnabledExtensions.of(temporary),
                plugins,
                manifests)
            .withKubernetes(kubernetes);
    return BinnacleServer.start(options, plugins, ServerEnvironment.ofProcess().withoutListening());
  }

  private static Configuration temporaryConfiguration(
      Configuration configuration, Map<Setting<?>, String> overrides, KubernetesApi kubernetes)
      throws SpiException {
    Map<Setting<?>, String> flags = new TreeMap<>();
    KEPT.stream()
        .filter(configuration::isSet)
        .forEach(setting -> flags.put(setting, configuration.text(setting)));
    flags.put(Setting.EPHEMERAL, "true");
    flags.put(Setting.KUBERNETES_VERSION, kubernetes.features().version().majorMinor());
    flags.putAll(overrides);
    ExtensionPoint<?> admission = ExtensionPoint.ADMISSION;
    ObjectValue sections = ObjectValue.of(admission.key(), configuration.sections(admission));
    return Configuration.of(
        flags, Map.of(), Optional.of(ConfigurationFile.of(configuration.fileName(), sections)));
  }
}
