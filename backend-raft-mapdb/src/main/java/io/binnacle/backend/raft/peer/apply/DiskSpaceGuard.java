package io.binnacle.backend.raft.peer.apply;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps enough of the disk free for a snapshot of the live data, without which the log could never
/// shrink again. It rejects the commits of this member's own clients. Thread-safe.
///
/// Ratis allocates a whole log file at a time, so the margins are counted in log files.
public final class DiskSpaceGuard {
  private static final int RESERVED_FILES = 3;

  /// Small updates may begin another file, which must leave the margin of a snapshot, and space for
  /// a small one. Otherwise deleting objects would not help.
  private static final double RESERVED_FROM_UPDATES = 2.5;

  /// Space is reclaimed well before commits are rejected.
  private static final int LOW_FILES = 5;

  /// Renewing a Lease, and marking an object for deletion, are small updates.
  private static final int SMALL_VALUE_BYTES = 64 << 10;

  private static final int SMALL_GROWTH_BYTES = 1 << 10;
  private static final Duration MAX_AGE = Duration.ofMillis(100);

  private final RatisStateMachine machine;
  private final long fileBytes;

  /// The size of all commits that have begun, and of those that have ended.
  private final AtomicLong begunBytes = new AtomicLong();

  private final AtomicLong endedBytes = new AtomicLong();
  private volatile Measurement last =
      new Measurement(Long.MAX_VALUE, 0, 0, Deadline.after(Duration.ZERO));

  /// @param usable the free space
  /// @param needed what a snapshot and the margin need of it
  /// @param endedBytes the commits that had taken their space by then
  private record Measurement(long usable, long needed, long endedBytes, Deadline expiry) {
    long usableAfter(long begunBytes) {
      return usable - (begunBytes - endedBytes);
    }
  }

  /// The space of a commit that is under way.
  public interface Reservation extends AutoCloseable {
    @Override
    void close();
  }

  public DiskSpaceGuard(RatisStateMachine machine, LogLimits limits) {
    this.machine = machine;
    this.fileBytes = limits.segmentBytes();
  }

  /// Deletions always get space, and small updates for longer than new data.
  ///
  /// @throws StorageException `NO_SPACE`
  public Reservation reserve(List<Change> changes) throws StorageException {
    long bytes = putBytes(changes);
    long begun = begunBytes.addAndGet(bytes);
    Measurement disk = last;
    if (disk.expiry().passed() || disk.usableAfter(begun) < disk.needed()) {
      disk = measure();
    }
    long usable = disk.usableAfter(begun);
    Reservation reservation = () -> endedBytes.addAndGet(bytes);
    if (bytes == 0
        || usable >= disk.needed()
        || (usable >= RESERVED_FROM_UPDATES * fileBytes
            && changes.stream().allMatch(this::isSmall))) {
      return reservation;
    }
    reservation.close();
    throw new StorageException(StorageException.Code.NO_SPACE, describe(disk));
  }

  private static long putBytes(List<Change> changes) {
    long bytes = 0;
    for (Change change : changes) {
      bytes += change instanceof Change.Put put ? put.key().length() + put.value().length() : 0;
    }
    return bytes;
  }

  private boolean isSmall(Change change) {
    return !(change instanceof Change.Put put)
        || machine
            .store()
            .timeline()
            .newest()
            .state()
            .get(put.key())
            .filter(
                old ->
                    put.value().length()
                        <= Math.min(SMALL_VALUE_BYTES, old.value().length() + SMALL_GROWTH_BYTES))
            .isPresent();
  }

  private Measurement measure() {
    long ended = endedBytes.get();
    SnapshotWriter writer = machine.writer();
    long snapshot =
        writer.remainingBytes().orElse(writer.estimateSize(machine.store().storageQuota().used()));
    Measurement disk =
        new Measurement(
            machine.files().usableBytes(),
            snapshot + RESERVED_FILES * fileBytes,
            ended,
            Deadline.after(MAX_AGE));
    last = disk;
    return disk;
  }

  /// Returns whether the disk is low on space, or would be with a number of further snapshots.
  public boolean isLow(int furtherSnapshots) {
    long snapshot = machine.writer().estimateSize(machine.store().snapshotDataBytes());
    // An eighth more for the writes that arrive while a large snapshot is written.
    return measure().usable()
        < (1 + furtherSnapshots) * snapshot + snapshot / 8 + LOW_FILES * fileBytes;
  }

  /// Returns the problem while new data is rejected. Never blocks.
  public Optional<StorageProblem> problem() {
    return Optional.of(last)
        .filter(disk -> disk.usable() < disk.needed())
        .map(
            disk ->
                StorageProblem.critical(
                    StorageProblem.NO_SPACE,
                    describe(disk),
                    "delete objects, or free space on the disk, such as that of the store's directory `damaged`"));
  }

  private static String describe(Measurement disk) {
    return "the disk has no space for more data: %d MiB are free, and the next snapshot needs %d MiB"
        .formatted(disk.usable() >> 20, disk.needed() >> 20);
  }
}
