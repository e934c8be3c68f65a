package io.binnacle.cli.rehearse;

import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.rehearse.Source;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ConfigurationFile;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The settings of the copy's control plane.
final class CopySettings {
  /// The user's settings that the copy takes over, because no API shows those of the source.
  static final List<Setting<?>> KEPT =
      List.of(
          Setting.FEATURE_GATES,
          Setting.RUNTIME_CONFIG,
          Setting.ADMISSION.enable,
          Setting.ADMISSION.disable,
          Setting.ADMISSION.configFile,
          Setting.MAX_OBJECT_SIZE,
          Setting.SERVICE_NODE_PORT_RANGE);

  /// These act by the time of day or by age, so their work would be blamed on the change.
  private static final List<String> DISABLED_CONTROLLERS =
      List.of(
          "cronjob-controller",
          "ttl-after-finished-controller",
          "certificatesigningrequest-cleaner-controller",
          "podcertificaterequest-cleaner-controller",
          "legacy-serviceaccount-token-cleaner-controller",
          "token-cleaner-controller");

  /// Real Pods need time to start. With none, a replacement would hide the gap that its predecessor
  /// leaves.
  private static final String READY_DELAY = "30s";

  private CopySettings() {}

  static ServerOptions of(Source source, Configuration user, PluginRegistry plugins)
      throws SpiException {
    Map<Setting<?>, String> flags = new TreeMap<>();
    KEPT.stream().filter(user::isSet).forEach(setting -> flags.put(setting, user.text(setting)));
    flags.put(Setting.EPHEMERAL, "true");
    flags.put(Setting.DEFAULT_CONTROLLERS, "true");
    flags.put(Setting.SECURE_PORT, "0");
    flags.put(Setting.KUBERNETES_VERSION, source.release().toString());
    flags.put(Setting.CONTROLLERS, "*,-" + String.join(",-", DISABLED_CONTROLLERS));
    if (!hasNodes(source)) {
      flags.put(Setting.NODES, "0");
    }
    source
        .ofKind("ServiceCIDR.networking.k8s.io")
        .filter(range -> range.name().equals("kubernetes"))
        .findFirst()
        .map(range -> String.join(",", range.value().texts("spec", "cidrs")))
        .ifPresent(ranges -> flags.put(Setting.SERVICE_CLUSTER_IP_RANGE, ranges));
    Configuration copy =
        Configuration.of(
            flags, Map.of(), Optional.of(ConfigurationFile.of(user.fileName(), sections(user))));
    return ServerSettings.of(
        copy,
        MemoryDirectory.create(),
        Optional.empty(),
        EnabledExtensions.of(copy),
        plugins,
        StartupManifests.withWebhooks(source.objects()));
  }

  /// The loader adds the Nodes that Pods run on.
  private static boolean hasNodes(Source source) {
    return source.ofKind("Node").findAny().isPresent()
        || source.ofKind("Pod").anyMatch(pod -> pod.value().text("spec", "nodeName").isPresent());
  }

  private static ObjectValue sections(Configuration user) {
    ObjectValue hollowNodes =
        ObjectValue.of("ready-delay", Value.of(READY_DELAY))
            .with("require-references", Value.of(true));
    ObjectValue.Builder controllers =
        ObjectValue.builder().put(ControllerOptions.HOLLOW_NODES, hollowNodes);
    user.section(ExtensionPoint.CONTROLLERS, ControllerOptions.SCHEDULER)
        .ifPresent(scheduler -> controllers.put(ControllerOptions.SCHEDULER, scheduler));
    return ObjectValue.of(ExtensionPoint.ADMISSION.key(), user.sections(ExtensionPoint.ADMISSION))
        .with(ExtensionPoint.CONTROLLERS.key(), controllers.build());
  }
}
