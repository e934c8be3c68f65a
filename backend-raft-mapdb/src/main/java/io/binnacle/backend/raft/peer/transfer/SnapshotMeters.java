package io.binnacle.backend.raft.peer.transfer;

import io.binnacle.backend.raft.snapshot.SnapshotFile;
import io.binnacle.spi.Meters;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// The metrics of a member's snapshots. Thread-safe.
public final class SnapshotMeters {
  private static final String PREFIX = "binnacle_storage_snapshot_";

  /// From 125 ms to 17 minutes.
  private static final List<Duration> BUCKETS =
      IntStream.range(0, 14).mapToObj(i -> Duration.ofMillis(125L << i)).toList();

  private final Meters.Timer durations;
  private final Meters.Counter failures;
  private final Meters.Counter transfers;
  private final Meters.Counter failedTransfers;
  private volatile long newestBytes;
  private volatile long newestEpochMillis;

  /// @param meters creates metrics without a prefix
  public SnapshotMeters(Meters meters) {
    durations = meters.timer(PREFIX + "duration", BUCKETS);
    failures = meters.counter(PREFIX + "failures");
    transfers = meters.counter(PREFIX + "transfers", "result", "success");
    failedTransfers = meters.counter(PREFIX + "transfers", "result", "failure");
    meters.gauge(PREFIX + "size_bytes", () -> newestBytes);
    meters.gauge(PREFIX + "last_success_timestamp_seconds", () -> newestEpochMillis / 1000.0);
  }

  public void setNewest(SnapshotFile snapshot) {
    File file = snapshot.path().toFile();
    newestBytes = file.length();
    newestEpochMillis = file.lastModified();
  }

  public void recordWritten(Duration duration) {
    durations.record(duration);
  }

  public void countFailure() {
    failures.increment();
  }

  public void countTransfer(boolean succeeded) {
    (succeeded ? transfers : failedTransfers).increment();
  }
}
