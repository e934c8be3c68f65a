package io.binnacle.audit;

import io.binnacle.audit.AuditLog.ConnectedBackend;
import io.binnacle.audit.AuditOptions.LogOptions;
import io.binnacle.audit.AuditOptions.WebhookOptions;
import io.binnacle.audit.BatchOptions.Mode;
import io.binnacle.audit.BatchOptions.Throttle;
import io.binnacle.audit.LogBackend.LineWriter;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.webhook.KubeconfigReviewClient;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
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
public final class AuditLogFactory {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLogFactory.class);

  private static final String STANDARD_OUTPUT = "-";
  private static final int CONCURRENT_WEBHOOK_CALLS = 16;

  /// How plugins' sinks get their events.
  private static final BatchOptions SINK_BATCHES =
      new BatchOptions(Mode.BATCH, 10_000, 400, Duration.ofSeconds(1), Throttle.NONE);

  private final AuditMetrics metrics;
  private final CertificateObserver certificates;
  private final Dialer dialer;
  private final RandomGenerator random;
  private final Clock clock;
  private final PrintStream standardOutput;

  /// @param certificates is told of defects of the webhook's certificate
  /// @param standardOutput where the log file `-` is written
  public AuditLogFactory(
      AuditMetrics metrics,
      CertificateObserver certificates,
      Dialer dialer,
      RandomGenerator random,
      Clock clock,
      PrintStream standardOutput) {
    this.metrics = metrics;
    this.certificates = certificates;
    this.dialer = dialer;
    this.random = random;
    this.clock = clock;
    this.standardOutput = standardOutput;
  }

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

  /// Reads the files that [#open] reads, and writes nothing.
  ///
  /// @throws SpiException naming the setting or file that is at fault
  public void check(AuditOptions options) throws SpiException {
    if (options.policy().isEmpty()) {
      return;
    }
    AuditPolicyReader.read(options.policy().get());
    if (options.log().isPresent() && !options.log().get().path().equals(STANDARD_OUTPUT)) {
      checkWritable(Path.of(options.log().get().path()));
    }
    if (options.webhook().isPresent()) {
      client(options.webhook().get());
    }
  }

  private static void checkWritable(Path file) throws SpiException {
    if (Files.isDirectory(file)) {
      throw unwritable(file, "it is a directory");
    }
    Path existing = file.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (!Files.exists(file) && !Files.isDirectory(existing)) {
      throw unwritable(file, existing + " is not a directory");
    }
    if (!Files.isWritable(existing)) {
      throw unwritable(file, "no permission to write " + existing);
    }
  }

  private static SpiException unwritable(Path file, String why) {
    return SpiException.misconfigured("--audit-log-path: " + file + " cannot be written: " + why);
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
      throw unwritable(file, FileErrors.reason(e, file));
    }
  }

  private KubeconfigReviewClient client(WebhookOptions options) throws SpiException {
    try {
      return KubeconfigReviewClient.fromFile(options.kubeconfig(), certificates, random)
          .through(dialer);
    } catch (SpiException e) {
      throw SpiException.misconfigured("--audit-webhook-config-file: " + e.getMessage());
    }
  }

  private ConnectedBackend webhook(WebhookOptions options) throws SpiException {
    return connect(
        new WebhookBackend(client(options), options.firstPause(), random, lost("webhook")),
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
