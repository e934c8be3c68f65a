package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.BOOLEAN;
import static io.binnacle.settings.SettingType.DURATION_FROM_ZERO;
import static io.binnacle.settings.SettingType.OFF;
import static io.binnacle.settings.SettingType.RATE;
import static io.binnacle.settings.SettingType.count;
import static io.binnacle.settings.SettingType.number;
import static io.binnacle.settings.SettingType.oneOf;

import io.binnacle.audit.BatchOptions;
import io.binnacle.audit.BatchOptions.Mode;
import io.binnacle.audit.BatchOptions.Throttle;
import io.binnacle.audit.TruncateOptions;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.time.Duration;

/// The settings that the audit log and the audit webhook each have.
final class AuditDeliverySettings {
  private static final String API_VERSION = "audit.k8s.io/v1";
  private static final SettingType<String> MODE =
      oneOf("MODE", "batch", "blocking", "blocking-strict");

  /// The defaults in which the two differ.
  record Defaults(
      String mode, String maxSize, String maxWait, String throttles, String qps, String burst) {
    static final Defaults LOG = new Defaults("blocking", "1", "0s", "false", "0", "0");
    static final Defaults WEBHOOK = new Defaults("batch", "400", "30s", "true", "10", "15");
  }

  final Setting<String> mode;
  private final Setting<Integer> bufferSize;
  private final Setting<Integer> maxSize;
  private final Setting<Duration> maxWait;
  private final Setting<Boolean> throttles;
  private final Setting<Double> qps;
  private final Setting<Integer> burst;
  private final Setting<Boolean> truncates;
  private final Setting<Integer> maxEventSize;
  private final Setting<Integer> maxBatchSize;
  final Setting<String> version;

  AuditDeliverySettings(String prefix, Defaults defaults) {
    mode =
        flag(Topic.AUDIT, prefix + "mode", MODE.orElse(defaults.mode()))
            .help(
                "Delivery mode: batch (asynchronous), blocking (requests wait for their events) or"
                    + " blocking-strict (requests also fail if they cannot be recorded).");
    bufferSize =
        flag(Topic.AUDIT, prefix + "batch-buffer-size", count("COUNT").orElse("10000"))
            .help("In batch mode, the number of events to buffer. Further events are dropped.");
    maxSize =
        flag(Topic.AUDIT, prefix + "batch-max-size", count("COUNT").orElse(defaults.maxSize()))
            .help("In batch mode, the maximum number of events in a batch.");
    maxWait =
        flag(Topic.AUDIT, prefix + "batch-max-wait", DURATION_FROM_ZERO.orElse(defaults.maxWait()))
            .help("In batch mode, how long to wait for a batch to fill.");
    throttles =
        flag(Topic.AUDIT, prefix + "batch-throttle-enable", BOOLEAN.orElse(defaults.throttles()))
            .help("In batch mode, limit the rate of batches.");
    qps =
        flag(Topic.AUDIT, prefix + "batch-throttle-qps", RATE.orElse(defaults.qps()))
            .checking(rate -> rate > 0, "must be greater than 0 if throttling is enabled")
            .help(
                "Maximum average number of batches per second. Must be above 0 if throttling is"
                    + " enabled.");
    burst =
        flag(Topic.AUDIT, prefix + "batch-throttle-burst", number("COUNT").orElse(defaults.burst()))
            .checking(batches -> batches > 0, "must be greater than 0 if throttling is enabled")
            .help(
                "Maximum number of batches in a burst. Must be above 0 if throttling is enabled.");
    truncates =
        flag(Topic.AUDIT, prefix + "truncate-enabled", OFF)
            .help("Remove the request and response objects from oversized events.");
    maxEventSize =
        flag(Topic.AUDIT, prefix + "truncate-max-event-size", count("BYTES").orElse("102400"))
            .help("Event size above which an event is truncated.");
    maxBatchSize =
        flag(Topic.AUDIT, prefix + "truncate-max-batch-size", count("BYTES").orElse("10485760"))
            .help(
                "Batch size above which a batch is split. Must be at least the maximum event size.");
    version =
        flag(Topic.AUDIT, prefix + "version", oneOf("VERSION", API_VERSION).orElse(API_VERSION))
            .help("API version of the events. Only audit.k8s.io/v1 is supported.");
  }

  BatchOptions batching(Configuration configuration) throws ConfigurationException {
    Mode chosen =
        switch (configuration.get(mode)) {
          case "batch" -> Mode.BATCH;
          case "blocking" -> Mode.BLOCKING;
          default -> Mode.BLOCKING_STRICT;
        };
    return new BatchOptions(
        chosen,
        configuration.get(bufferSize),
        configuration.get(maxSize),
        configuration.get(maxWait),
        configuration.get(throttles)
            ? new Throttle(configuration.get(qps), configuration.get(burst))
            : Throttle.NONE);
  }

  TruncateOptions truncation(Configuration configuration) throws ConfigurationException {
    TruncateOptions options =
        new TruncateOptions(
            configuration.get(truncates),
            configuration.get(maxBatchSize),
            configuration.get(maxEventSize));
    if (options.maxBatchSize() < options.maxEventSize()) {
      throw configuration.error(maxBatchSize, "must not be less than " + maxEventSize.flag());
    }
    return options;
  }
}
