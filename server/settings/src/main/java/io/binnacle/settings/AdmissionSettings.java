package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.NAMES;
import static io.binnacle.settings.SettingType.SECONDS;

import io.binnacle.kernel.plugin.ExtensionChoice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Selects and configures the admission plugins.
public final class AdmissionSettings {
  private static final String TOLERATIONS = "default-toleration-seconds";

  /// The plugins that kube-apiserver enables by default, but `service-account`, which needs the
  /// controllers.
  private static final List<String> DEFAULT_ADMISSION_PLUGINS =
      List.of(
          "namespace-lifecycle",
          "limit-ranger",
          "taint-nodes-by-condition",
          "pod-security",
          "priority",
          TOLERATIONS,
          "default-storage-class",
          "storage-object-in-use-protection",
          "pod-group-protection",
          "persistent-volume-claim-resize",
          "runtime-class",
          "certificate-approval",
          "certificate-signing",
          "cluster-trust-bundle-attest",
          "certificate-subject-restriction",
          "default-ingress-class",
          "pod-topology-labels",
          "pod-group-workload-exists",
          "node-declared-feature-validator",
          "job-validation",
          "pod-resize-validator",
          "mutating-admission-policy",
          "mutating-admission-webhook",
          "validating-admission-policy",
          "validating-admission-webhook",
          "resource-quota");

  public final Setting<List<String>> enable =
      flag(Topic.ADMISSION, "enable-admission-plugins", NAMES)
          .help("Admission plugins to enable in addition to the defaults. -NAME disables one.");
  public final Setting<List<String>> disable =
      flag(Topic.ADMISSION, "disable-admission-plugins", NAMES)
          .help("Default admission plugins to disable.");
  public final Setting<Path> configFile =
      flag(Topic.ADMISSION, "admission-control-config-file", FILE)
          .help("AdmissionConfiguration file with the settings of admission plugins.");
  private final Setting<Long> notReadySeconds =
      flag(Topic.ADMISSION, "default-not-ready-toleration-seconds", SECONDS.orElse("300"))
          .help("How long a Pod without its own toleration stays on a node that is not ready.");
  private final Setting<Long> unreachableSeconds =
      flag(Topic.ADMISSION, "default-unreachable-toleration-seconds", SECONDS.orElse("300"))
          .help("How long a Pod without its own toleration stays on an unreachable node.");

  private final PluginFlags tolerations =
      new PluginFlags(
          TOLERATIONS,
          Map.of(notReadySeconds, "not-ready-seconds", unreachableSeconds, "unreachable-seconds"));

  AdmissionSettings() {}

  /// Returns the names of the enabled admission plugins.
  public List<String> enabledNames(Configuration configuration, boolean createsServiceAccounts) {
    List<String> names = new ArrayList<>(DEFAULT_ADMISSION_PLUGINS);
    if (createsServiceAccounts) {
      names.add("service-account");
    }
    if (Setting.AUTHORIZATION.usesNodeAuthorizer(configuration)) {
      names.add(AuthorizerSettings.NODE_RESTRICTION);
    }
    for (String enabled : new NameList(configuration.pluginNames(enable)).added()) {
      if (!names.contains(enabled)) {
        names.add(enabled);
      }
    }
    names.removeAll(disabledNames(configuration));
    return names;
  }

  public List<String> disabledNames(Configuration configuration) {
    return Stream.concat(
            configuration.pluginNames(disable).stream(),
            new NameList(configuration.pluginNames(enable)).removed().stream())
        .toList();
  }

  /// Returns the choice with the flags that override keys in its section.
  public ExtensionChoice configure(Configuration configuration, ExtensionChoice choice) {
    return tolerations.configure(configuration, choice);
  }
}
