package io.binnacle.server.doctor;

import io.binnacle.apimachinery.features.NonDefaultFeatures;
import io.binnacle.cluster.doctor.SharedSettings;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.cluster.maintenance.QuotaSetting;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects the settings that should be equal on all servers. It takes effective values, so that a
/// default equals the same explicit value. Servers compare by the names, so keep them.
final class ComparedSettings {
  private final ServerOptions options;
  private final Map<String, Set<String>> values = new HashMap<>();
  private final Map<String, ObjectValue> sections = new HashMap<>();

  private ComparedSettings(ServerOptions options) {
    this.options = options;
  }

  static SharedSettings of(
      EffectiveExtensions extensions,
      PluginRegistry plugins,
      Encryption encryption,
      Map<String, List<String>> keyFingerprints) {
    ComparedSettings settings = new ComparedSettings(extensions.options());
    settings.addCommon(plugins);
    keyFingerprints.forEach(settings::putAll);
    if (!extensions.options().isStoreOnly()) {
      settings.addExtensions(extensions);
      settings.addApi();
      settings.putAll(SharedSettings.ENCRYPTION_KEYS, Encryption.describe(encryption.writeKeys()));
    }
    return settings.build();
  }

  private void addCommon(PluginRegistry plugins) {
    ObjectValue shared = plugins.sections().byPlugin();
    for (LoadedPlugin plugin : plugins.plugins()) {
      if (plugin.configType() != NoConfig.class) {
        sections.put(
            "the configuration of " + ExtensionPoint.PLUGINS.key() + "." + plugin.name(),
            shared.object(plugin.name()).orElse(ObjectValue.empty()));
      }
    }
    put(SharedSettings.VERSION, ThisRelease.version());
    putAll(
        SharedSettings.PLUGINS,
        plugins.plugins().stream()
            .filter(plugin -> !plugin.isBuiltIn())
            .map(plugin -> plugin.name() + " " + plugin.version())
            .toList());
    // Only the leader makes backups, so they stop while a server without them leads.
    Optional<BackupSchedule> backups = options.maintenance().backups();
    putEnabled("scheduled backups", backups.isPresent());
    backups.ifPresent(
        schedule -> {
          put("--backup-interval", schedule.interval().toSeconds() + "s");
          put("--backup-keep", Integer.toString(schedule.keep()));
          putEnabled("--backup-key-file", schedule.key().isPresent());
          putEnabled("--backup-hook", schedule.hook().isPresent());
        });
    put(
        options.isStoreOnly() ? "--etcd-quota" : "--storage-quota",
        switch (options.maintenance().quota()) {
          case QuotaSetting.Fixed(long bytes) -> Long.toString(bytes);
          case QuotaSetting.Default _ -> "the default";
        });
  }

  private void addExtensions(EffectiveExtensions extensions) {
    extensions.authorizers().ifPresent(names -> put("authorizers", String.join(",", names)));
    addSections(ExtensionPoint.AUTHORIZATION, options.authorizers());
    putAll("authenticators", EffectiveExtensions.names(options.authenticators()));
    addSections(ExtensionPoint.AUTHENTICATION, options.authenticators());
    putAll("admission plugins", EffectiveExtensions.names(options.admission()));
    addSections(ExtensionPoint.ADMISSION, options.admission());
    putAll("API extensions", EffectiveExtensions.names(options.resources().apis()));
    addSections(ExtensionPoint.APIS, options.resources().apis());
    // Not their sections, which have values that are derived from a server's address.
    putAll("controllers", EffectiveExtensions.names(extensions.controllers()));
  }

  private void addApi() {
    KubernetesFeatures features = options.kubernetes().features();
    put(SharedSettings.KUBERNETES_VERSION, features.version().majorMinor());
    putAll(SharedSettings.FEATURE_GATES, NonDefaultFeatures.gates(features));
    putAll(SharedSettings.ENABLED_APIS, NonDefaultFeatures.enabledApis(features));
    putAll(SharedSettings.DISABLED_APIS, NonDefaultFeatures.disabledApis(features));
    put("--service-cluster-ip-range", options.serviceClusterIpRange());
    put("--service-node-port-range", options.resources().nodePorts().toString());
    put("--max-object-size", Long.toString(options.resources().sizeLimit().bytes()));
    put("--event-ttl", options.resources().eventTtl().toSeconds() + "s");
    put("--service-account-issuer", String.join(",", options.tokens().issuers()));
    putAll("--api-audiences", options.tokens().audiences());
    put("--service-account-max-token-expiration", options.tokens().maxSeconds() + "s");
    putEnabled("--service-account-extend-token-expiration", options.tokens().extendsExpiration());
    putEnabled("--client-ca-file", options.certificates().clientAuthorities().isPresent());
    putEnabled("--enable-priority-and-fairness", options.flowControl().isFair());
    putEnabled("audit logging", options.audit().policy().isPresent());
    putEnabled("kubelet certificate verification", !options.kubelets().isInsecure());
  }

  private void addSections(ExtensionPoint<?> point, List<ExtensionChoice> choices) {
    for (ExtensionChoice choice : choices) {
      sections.put("the configuration of " + point.key() + "." + choice.name(), choice.section());
    }
  }

  private void put(String name, String value) {
    values.put(name, Set.of(value));
  }

  private void putEnabled(String name, boolean isEnabled) {
    put(name, isEnabled ? "enabled" : "disabled");
  }

  private void putAll(String name, List<String> items) {
    values.put(name, Set.copyOf(items));
  }

  private SharedSettings build() {
    Optional<SectionDigests> key = SectionDigests.open(options.dataDirectory());
    Map<String, String> digests = new HashMap<>();
    key.ifPresent(
        found ->
            sections.forEach((name, section) -> digests.put(name, found.digest(name, section))));
    return new SharedSettings(values, key.map(SectionDigests::keyId).orElse(""), digests);
  }
}
