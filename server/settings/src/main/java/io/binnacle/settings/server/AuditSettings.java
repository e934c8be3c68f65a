package io.binnacle.settings.server;

import io.binnacle.audit.AuditOptions;
import io.binnacle.audit.AuditOptions.LogOptions;
import io.binnacle.audit.AuditOptions.Rotation;
import io.binnacle.audit.AuditOptions.WebhookOptions;
import io.binnacle.audit.BatchOptions;
import io.binnacle.audit.BatchOptions.Mode;
import io.binnacle.audit.BatchOptions.Throttle;
import io.binnacle.audit.TruncateOptions;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.List;
import java.util.Optional;

/// Reads from the configuration the options of the audit log, which are the flags of kube-apiserver
/// and the sinks of plugins.
final class AuditSettings {
  private final Configuration configuration;

  private AuditSettings(Configuration configuration) {
    this.configuration = configuration;
  }

  /// @throws ConfigurationException naming the setting whose value is wrong
  static AuditOptions of(Configuration configuration) throws ConfigurationException {
    AuditSettings settings = new AuditSettings(configuration);
    return new AuditOptions(
        configuration.path(Setting.AUDIT_POLICY_FILE),
        configuration.isSet(Setting.AUDIT_LOG_PATH)
            ? Optional.of(settings.log())
            : Optional.empty(),
        configuration.isSet(Setting.AUDIT_WEBHOOK_CONFIG_FILE)
            ? Optional.of(settings.webhook())
            : Optional.empty(),
        sinks(configuration));
  }

  /// Returns the sinks of plugins.
  static List<ExtensionChoice> sinks(Configuration configuration) {
    return configuration.list(Setting.AUDIT_SINKS).stream()
        .map(
            name ->
                EnabledExtensions.choice(
                    configuration, ExtensionPoint.AUDIT, name, Setting.AUDIT_SINKS))
        .toList();
  }

  private LogOptions log() throws ConfigurationException {
    var _ = configuration.get(Setting.AUDIT_LOG_VERSION);
    return new LogOptions(
        configuration.text(Setting.AUDIT_LOG_PATH),
        new Rotation(
            configuration.get(Setting.AUDIT_LOG_MAXSIZE),
            configuration.get(Setting.AUDIT_LOG_MAXBACKUP),
            configuration.get(Setting.AUDIT_LOG_MAXAGE),
            configuration.isTrue(Setting.AUDIT_LOG_COMPRESS)),
        configuration.get(Setting.AUDIT_LOG_FORMAT).equals("legacy"),
        new BatchOptions(
            mode(Setting.AUDIT_LOG_MODE),
            configuration.get(Setting.AUDIT_LOG_BATCH_BUFFER_SIZE),
            configuration.get(Setting.AUDIT_LOG_BATCH_MAX_SIZE),
            configuration.get(Setting.AUDIT_LOG_BATCH_MAX_WAIT),
            throttle(
                Setting.AUDIT_LOG_BATCH_THROTTLE_ENABLE,
                Setting.AUDIT_LOG_BATCH_THROTTLE_QPS,
                Setting.AUDIT_LOG_BATCH_THROTTLE_BURST)),
        truncate(
            Setting.AUDIT_LOG_TRUNCATE_ENABLED,
            Setting.AUDIT_LOG_TRUNCATE_MAX_BATCH_SIZE,
            Setting.AUDIT_LOG_TRUNCATE_MAX_EVENT_SIZE));
  }

  private WebhookOptions webhook() throws ConfigurationException {
    var _ = configuration.get(Setting.AUDIT_WEBHOOK_VERSION);
    return new WebhookOptions(
        configuration.get(Setting.AUDIT_WEBHOOK_CONFIG_FILE),
        configuration.get(Setting.AUDIT_WEBHOOK_INITIAL_BACKOFF),
        new BatchOptions(
            mode(Setting.AUDIT_WEBHOOK_MODE),
            configuration.get(Setting.AUDIT_WEBHOOK_BATCH_BUFFER_SIZE),
            configuration.get(Setting.AUDIT_WEBHOOK_BATCH_MAX_SIZE),
            configuration.get(Setting.AUDIT_WEBHOOK_BATCH_MAX_WAIT),
            throttle(
                Setting.AUDIT_WEBHOOK_BATCH_THROTTLE_ENABLE,
                Setting.AUDIT_WEBHOOK_BATCH_THROTTLE_QPS,
                Setting.AUDIT_WEBHOOK_BATCH_THROTTLE_BURST)),
        truncate(
            Setting.AUDIT_WEBHOOK_TRUNCATE_ENABLED,
            Setting.AUDIT_WEBHOOK_TRUNCATE_MAX_BATCH_SIZE,
            Setting.AUDIT_WEBHOOK_TRUNCATE_MAX_EVENT_SIZE));
  }

  private Mode mode(Setting<String> setting) throws ConfigurationException {
    return switch (configuration.get(setting)) {
      case "batch" -> Mode.BATCH;
      case "blocking" -> Mode.BLOCKING;
      default -> Mode.BLOCKING_STRICT;
    };
  }

  private Throttle throttle(
      Setting<Boolean> enabled, Setting<Double> perSecond, Setting<Integer> burst)
      throws ConfigurationException {
    if (!configuration.isTrue(enabled)) {
      return Throttle.NONE;
    }
    Throttle throttle = new Throttle(configuration.get(perSecond), configuration.get(burst));
    if (throttle.perSecond() <= 0) {
      throw configuration.error(perSecond, "must be greater than 0 if throttling is enabled");
    }
    if (throttle.burst() <= 0) {
      throw configuration.error(burst, "must be greater than 0 if throttling is enabled");
    }
    return throttle;
  }

  private TruncateOptions truncate(
      Setting<Boolean> enabled, Setting<Integer> maxBatchSize, Setting<Integer> maxEventSize)
      throws ConfigurationException {
    TruncateOptions options =
        new TruncateOptions(
            configuration.isTrue(enabled),
            configuration.get(maxBatchSize),
            configuration.get(maxEventSize));
    if (options.maxBatchSize() < options.maxEventSize()) {
      throw configuration.error(maxBatchSize, "must not be less than " + maxEventSize.flag());
    }
    return options;
  }
}
