package io.binnacle.mvcc.commit;

/// One change of the store, as it is written to the [CommitLog].
public sealed interface StoreMutation {

  /// A key changed.
  record KeyChanged(Row row) implements StoreMutation {}

  /// A lease was granted.
  record LeaseGranted(long leaseId, long ttlMillis) implements StoreMutation {}

  /// A lease was revoked or expired.
  record LeaseEnded(long leaseId) implements StoreMutation {}

  /// History below a revision was dropped.
  record HistoryCompacted(long revision) implements StoreMutation {}

  /// The storage quota was set; 0 for none.
  record QuotaSet(long bytes) implements StoreMutation {}
}
