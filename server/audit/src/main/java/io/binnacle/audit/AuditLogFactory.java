package io.binnacle.audit;

import io.binnacle.audit.AuditLog.ConnectedBackend;
import io.binnacle.audit.AuditOptions.LogOptions;
import io.binnacle.audit.AuditOptions.WebhookOptions;
import io.binnacle.audit.BatchOptions.Mode;
import io.binnacle.audit.BatchOptions.Throttle;
import io.binnacle.audit.LogBackend.LineWriter;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.transport.outbound.CertificateObserver;
import io.binnacle.transport.webhook.KubeconfigReviewClient;
import io.binnacle.transport.webhook.ServiceResolver;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the audit log that the options describe.
///
/// @param certificates is told of defects of the webhook's certificate
/// @param standardOutput where the log file `-` is written
public record AuditLogFactory(
    AuditMetrics metrics,
    ServiceResolver services,
    CertificateObserver certificates,
    RandomGenerator random,
    Clock clock,
    PrintStream standardOutput) {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLogFactory.class);

  private static final String STANDARD_OUTPUT = "-";
  private static final int CONCURRENT_WEBHOOK_CALLS = 16;

  /// How plugins' sinks get their events.
  private static final BatchOptions SINK_BATCHES =
      new BatchOptions(Mode.BATCH, 10_000, 400, Duration.ofSeconds(1), Throttle.NONE);

  /// @param sinks the started sinks of plugins by name
  /// @return empty when nothing is to be recorded
  /// @throws SpiException naming the setting or file that is at fault
  public Optional<AuditLog> open(AuditOptions options, Map<String, AuditSink> sinks)
      throws SpiException {
    boolean hasBackend =
        options.log().isPresent() || options.webhook().isPresent() || !sinks.isEmpty();
    if (options.policy().isEmpty()) {
      if (hasBackend) {
        LOG.atWarn().log("nothing is recorded in the audit log without --audit-policy-file");
      }
      return Optional.empty();
    }
    AuditPolicy policy = AuditPolicyReader.read(options.policy().get());
    if (!hasBackend) {
      LOG.atWarn().log("the audit policy has no effect without --audit-log-path or a webhook");
      return Optional.empty();
    }
    List<ConnectedBackend> backends = new ArrayList<>();
    if (options.log().isPresent()) {
      backends.add(log(options.log().get()));
    }
    if (options.webhook().isPresent()) {
      backends.add(webhook(options.webhook().get()));
    }
    sinks.forEach(
        (name, sink) ->
            backends.add(
                new ConnectedBackend(
                    new BufferedBackend(
                        new SinkBackend(sink, lost(name)), SINK_BATCHES, 1, lost("buffered")),
                    false)));
    return Optional.of(new AuditLog(policy, backends, metrics, clock));
  }

  private ConnectedBackend log(LogOptions options) throws SpiException {
    LogBackend log = new LogBackend(writer(options), options.legacyFormat(), lost("log"));
    return connect(log, options.batch(), 1, options.truncate());
  }

  private LineWriter writer(LogOptions options) throws SpiException {
    if (options.path().equals(STANDARD_OUTPUT)) {
      return lines -> {
        standardOutput.write(lines);
        if (standardOutput.checkError()) {
          throw new IOException("cannot write to standard output");
        }
      };
    }
    Path file = Path.of(options.path());
    try {
      return new RotatingFile(file, options.rotation(), clock);
    } catch (IOException e) {
      throw SpiException.misconfigured(
          "--audit-log-path: " + file + " cannot be written: " + FileErrors.reason(e, file));
    }
  }

  private ConnectedBackend webhook(WebhookOptions options) throws SpiException {
    KubeconfigReviewClient client;
    try {
      client =
          KubeconfigReviewClient.fromFile(options.kubeconfig(), services, certificates, random);
    } catch (SpiException e) {
      throw SpiException.misconfigured("--audit-webhook-config-file: " + e.getMessage());
    }
    return connect(
        new WebhookBackend(client, options.firstPause(), random, lost("webhook")),
        options.batch(),
        CONCURRENT_WEBHOOK_CALLS,
        options.truncate());
  }

  private ConnectedBackend connect(
      AuditBackend backend, BatchOptions batch, int concurrentBatches, TruncateOptions truncate) {
    AuditBackend connected =
        batch.mode() == Mode.BATCH
            ? new BufferedBackend(backend, batch, concurrentBatches, lost("buffered"))
            : backend;
    if (truncate.enabled()) {
      connected = new TruncatingBackend(connected, truncate, lost("truncate"));
    }
    return new ConnectedBackend(connected, batch.mode() == Mode.BLOCKING_STRICT);
  }

  private LostEvents lost(String plugin) {
    return new LostEvents(plugin, metrics);
  }
}
