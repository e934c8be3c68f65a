package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.TimerCoalescing;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this server's report in the store. Thread-safe.
public final class Reporter {
  private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// Keeps a report far below the size limit of a value.
  private static final int MAX_FINDINGS = 100;

  private final StorageBackend storage;
  private final ReportStore store;
  private final String self;
  private final LocalServer local;
  private final Clock clock;
  private volatile long answeredRequest;

  /// @param self the name of this server
  public Reporter(StorageBackend storage, String self, LocalServer local, Clock clock) {
    this.storage = storage;
    this.store = new ReportStore(storage.store());
    this.self = self;
    this.local = local;
    this.clock = clock;
  }

  /// Responds to the requests of a [Survey], until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      TimerCoalescing.sleep(POLL_INTERVAL);
      try {
        respondIfRequested();
      } catch (StorageException | RuntimeException e) {
        LOG.atDebug().setCause(e).log("cannot report to the other servers; retrying");
      }
    }
  }

  void respondIfRequested() throws StorageException {
    if (store.lastRequest() > answeredRequest) {
      reportChanges();
    }
  }

  /// Whether any server has ever requested reports.
  boolean wasRequested() {
    return answeredRequest > 0;
  }

  /// Writes a report, unless the stored one has the same settings and problems.
  synchronized void reportChanges() throws StorageException {
    long request = store.lastRequest();
    long now = clock.millis();
    // A webhook's error can quote the reviewed object, such as a Secret, and reports are not
    // encrypted.
    List<Finding> findings =
        new Diagnosis(List.of(), local.findings())
            .with(StoreChecks.critical(storage.problems())).findings().stream()
                .limit(MAX_FINDINGS)
                .map(Finding::withoutCause)
                .toList();
    ServerReport report = new ServerReport(request, now, local.settings(), findings);
    if (store.report(self).filter(stored -> stored.covers(report)).isEmpty()) {
      store.writeReport(self, report);
    }
    answeredRequest = request;
  }
}
