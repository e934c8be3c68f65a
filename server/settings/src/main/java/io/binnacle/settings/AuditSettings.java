package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.DURATION;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.NAMES;
import static io.binnacle.settings.SettingType.OFF;
import static io.binnacle.settings.SettingType.number;
import static io.binnacle.settings.SettingType.oneOf;

import io.binnacle.audit.AuditOptions;
import io.binnacle.audit.AuditOptions.LogOptions;
import io.binnacle.audit.AuditOptions.Rotation;
import io.binnacle.audit.AuditOptions.WebhookOptions;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.settings.AuditDeliverySettings.Defaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of the audit log: the flags of kube-apiserver, and the sinks of plugins.
public final class AuditSettings {
  public final Setting<Path> policyFile =
      flag(Topic.AUDIT, "audit-policy-file", FILE)
          .help(
              "Audit policy file, which defines which requests are recorded and in how much"
                  + " detail.");
  public final Setting<Path> logPath =
      flag(Topic.AUDIT, "audit-log-path", FILE)
          .help(
              "Audit log file; \"-\" means standard output. The target of a symlink is rotated in"
                  + " its own directory. A device or pipe is not rotated.");
  private final Setting<Integer> logMaxSize =
      flag(Topic.AUDIT, "audit-log-maxsize", number("MEGABYTES").orElse("100"))
          .help("Size at which the log file is rotated; 0 means no limit.");
  private final Setting<Integer> logMaxBackups =
      flag(Topic.AUDIT, "audit-log-maxbackup", number("COUNT").orElse("100"))
          .help("Number of rotated log files to keep; 0 means no limit.");
  private final Setting<Integer> logMaxAge =
      flag(Topic.AUDIT, "audit-log-maxage", number("DAYS").orElse("366"))
          .help("How long to keep rotated log files; 0 means no limit.");
  private final Setting<Boolean> logCompress =
      flag(Topic.AUDIT, "audit-log-compress", OFF).help("Compress rotated log files with gzip.");
  private final Setting<String> logFormat =
      flag(Topic.AUDIT, "audit-log-format", oneOf("FORMAT", "json", "legacy").orElse("json"))
          .help("Log format: json, or legacy for one line of text per event.");
  final AuditDeliverySettings logDelivery = new AuditDeliverySettings("audit-log-", Defaults.LOG);
  public final Setting<Path> webhookConfigFile =
      flag(Topic.AUDIT, "audit-webhook-config-file", FILE)
          .help("Kubeconfig of the webhook that receives audit events.");
  private final Setting<Duration> webhookInitialBackoff =
      flag(Topic.AUDIT, "audit-webhook-initial-backoff", DURATION.orElse("10s"))
          .help("How long to wait before the first retry of a failed call.");
  private final AuditDeliverySettings webhookDelivery =
      new AuditDeliverySettings("audit-webhook-", Defaults.WEBHOOK);
  public final Setting<List<String>> sinkNames =
      flag(Topic.AUDIT, "audit-sinks", NAMES).help("Audit sinks from plugins to send events to.");

  AuditSettings() {}

  /// @throws ConfigurationException naming the setting whose value is wrong
  public AuditOptions read(Configuration configuration) throws ConfigurationException {
    return new AuditOptions(
        configuration.path(policyFile),
        configuration.isSet(logPath) ? Optional.of(log(configuration)) : Optional.empty(),
        configuration.isSet(webhookConfigFile)
            ? Optional.of(webhook(configuration))
            : Optional.empty(),
        sinks(configuration));
  }

  /// Rejects a policy without a backend, and a backend without a policy.
  public void check(Configuration configuration) throws ConfigurationException {
    Optional<Setting<?>> backend =
        Stream.<Setting<?>>of(logPath, webhookConfigFile, sinkNames)
            .filter(configuration::isSet)
            .findFirst();
    if (backend.isPresent() && !configuration.isSet(policyFile)) {
      throw configuration.error(
          backend.get(),
          "records nothing without --audit-policy-file; add a policy, or remove this setting");
    }
    if (backend.isEmpty() && configuration.isSet(policyFile)) {
      throw configuration.error(
          policyFile,
          "records nothing without --audit-log-path, --audit-webhook-config-file or --audit-sinks;"
              + " add one of them, or remove this setting");
    }
  }

  /// Returns the sinks of plugins.
  public List<ExtensionChoice> sinks(Configuration configuration) {
    return configuration.list(sinkNames).stream()
        .map(name -> configuration.choice(ExtensionPoint.AUDIT, name, sinkNames))
        .toList();
  }

  private LogOptions log(Configuration configuration) throws ConfigurationException {
    configuration.get(logDelivery.version);
    return new LogOptions(
        configuration.text(logPath),
        new Rotation(
            configuration.get(logMaxSize),
            configuration.get(logMaxBackups),
            configuration.get(logMaxAge),
            configuration.isTrue(logCompress)),
        configuration.get(logFormat).equals("legacy"),
        logDelivery.batching(configuration),
        logDelivery.truncation(configuration));
  }

  private WebhookOptions webhook(Configuration configuration) throws ConfigurationException {
    configuration.get(webhookDelivery.version);
    return new WebhookOptions(
        configuration.get(webhookConfigFile),
        configuration.get(webhookInitialBackoff),
        webhookDelivery.batching(configuration),
        webhookDelivery.truncation(configuration));
  }
}
