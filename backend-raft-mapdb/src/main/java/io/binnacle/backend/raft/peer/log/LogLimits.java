package io.binnacle.backend.raft.peer.log;

/// Limits the growth of the log.
///
/// @param snapshotEntries the number of log entries after which a snapshot is taken
/// @param snapshotBytes the bytes of log entries after which a small store takes a snapshot; see
///   [#snapshotBytes(long)] for larger stores
/// @param segmentBytes the size at which a file of the log is closed and the next one begun
public record LogLimits(long snapshotEntries, long snapshotBytes, long segmentBytes) {
  /// The maximum size of a log entry. The largest commit that the storage contract allows is
  /// smaller, even with its conditions.
  public static final long MAX_ENTRY_BYTES = 12 << 20;

  private static final long SNAPSHOT_BYTES = 64 << 20;
  private static final long MAX_FACTOR = 16;

  /// The limits of all stores, except in tests that need snapshots and closed files early. Ratis
  /// keeps the entries of the newest files in memory, so that files must be small.
  public static final LogLimits DEFAULT = new LogLimits(100_000, 8 << 20);

  public LogLimits(long snapshotEntries, long segmentBytes) {
    this(snapshotEntries, SNAPSHOT_BYTES, segmentBytes);
  }

  /// Returns the bytes of log entries after which the next snapshot is taken.
  ///
  /// This is half the size of the last snapshot, so that a large store does not write snapshots all
  /// the time. It is limited, since a start reads all log entries after the last snapshot.
  ///
  /// @param lastSnapshotBytes the size of the last snapshot
  public long snapshotBytes(long lastSnapshotBytes) {
    return Math.clamp(lastSnapshotBytes / 2, snapshotBytes, MAX_FACTOR * snapshotBytes);
  }
}
