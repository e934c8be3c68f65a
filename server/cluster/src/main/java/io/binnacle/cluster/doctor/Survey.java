package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Requests a new report from every server, and measures their clocks: a server reads its clock
/// after the request was sent and before its report arrives. Thread-safe.
public final class Survey {
  /// How long to wait for servers that are running.
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final StorageBackend storage;
  private final String self;
  private final Clock clock;
  private final Duration timeout;

  /// @param self the name of this server
  public Survey(StorageBackend storage, String self, Clock clock, Duration timeout) {
    this.storage = storage;
    this.self = self;
    this.clock = clock;
    this.timeout = timeout;
  }

  /// Needs a quorum. A server without others writes nothing.
  ///
  /// @return the clocks of the servers that have reported in time
  public ClockOffsets run() throws StorageException {
    Roster roster = Roster.of(storage, self);
    if (!roster.hasOthers()) {
      return ClockOffsets.NONE;
    }
    ReportStore store = new ReportStore(storage.store());
    SurveyResult result = collect(store, roster);
    store.writeResult(result);
    for (Map.Entry<String, ServerReport> report : store.reports().entrySet()) {
      if (!roster.all().contains(report.getKey())
          && report.getValue().request() < result.request()) {
        store.deleteReport(report.getKey());
      }
    }
    return result.clocks();
  }

  private SurveyResult collect(ReportStore store, Roster roster) throws StorageException {
    Set<String> waiting = roster.running();
    Map<String, ClockOffsets.Bounds> offsets = new HashMap<>();
    long sentNanos = System.nanoTime();
    long sent = clock.millis();
    long request = store.request(self);
    Deadline deadline = Deadline.after(timeout);
    while (!waiting.isEmpty() && !deadline.passed()) {
      pause();
      Map<String, ServerReport> reports = store.reports();
      long elapsed = Duration.ofNanos(System.nanoTime() - sentNanos).toMillis();
      reports.forEach(
          (server, report) -> {
            if (report.request() >= request && waiting.remove(server)) {
              long most = report.timeMillis() - sent;
              offsets.put(server, new ClockOffsets.Bounds(most - elapsed, most));
            }
          });
    }
    offsets.put(self, new ClockOffsets.Bounds(0, 0));
    return new SurveyResult(request, new ClockOffsets(offsets), waiting);
  }

  private static void pause() throws StorageException {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    }
  }
}
