package io.binnacle.spi.storage;

import io.binnacle.spi.value.Bytes;

/// Ordered keys with versioned values under one global revision.
///
/// Thread-safe. Every method may throw [StorageException] with the codes `TIMEOUT`, `NO_LEADER`,
/// `CORRUPT`, `ENGINE_FAILED` and `CLOSED` in addition to those in its description.
///
/// A commit that succeeds only if the key is unchanged since it was read, and is retried after a
/// conflict:
///
/// ```java
/// long increment(Store store, Bytes key) throws StorageException {
///   while (true) {
///     Optional<Entry> found = store.read(key, ReadOptions.latest()).entry();
///     long count = found.map(entry -> Long.parseLong(entry.value().utf8())).orElse(0L) + 1;
///     Bytes value = Bytes.utf8(Long.toString(count));
///     Commit commit =
///         found
///             .map(entry -> Commit.replace(key, entry.modRevision(), value))
///             .orElseGet(() -> Commit.create(key, value));
///     if (store.commit(commit) instanceof CommitResult.Committed) {
///       return count;
///     }
///   }
/// }
/// ```
///
/// A list, and a watch that continues from the revision of the list. After a watch has ended, the
/// next one begins after the last revision that the listener received; after `COMPACTED`, list
/// again:
///
/// ```java
/// KeyRange pods = KeyRange.prefix(Bytes.utf8("/pods/"));
/// Page page = store.list(pods, ListOptions.latest());
/// page.entries().forEach(this::add);
/// Subscription subscription =
///     store.watch(pods, page.revision(), WatchOptions.usual(), listener);
/// ```
public interface Store {

  /// Reads one key. The result has the revision at which it was read, even if the key does not
  /// exist.
  ///
  /// @throws StorageException `COMPACTED` or `FUTURE_REVISION` when the options request a revision
  ///   that no longer exists, or does not exist yet
  ReadResult read(Bytes key, ReadOptions options) throws StorageException;

  /// Lists the entries of a range in ascending order of keys, all at one revision.
  ///
  /// If the range has more entries than the page, the page has the key with which the next one
  /// starts; a list from that key at [Page#revision] returns the next page of the same state,
  /// regardless of writes in between.
  ///
  /// @throws StorageException `COMPACTED` or `FUTURE_REVISION` as for [#read]
  Page list(KeyRange range, ListOptions options) throws StorageException;

  /// Counts the keys in the range.
  ///
  /// @throws StorageException `COMPACTED` or `FUTURE_REVISION` as for [#read]
  long count(KeyRange range, ReadOptions options) throws StorageException;

  /// Applies all changes at one new revision if every condition holds, else none of them.
  ///
  /// Durable when it returns. A commit whose conditions hold but whose changes change nothing
  /// (deletions of absent keys only) creates no revision and returns the current one. Conditions
  /// are checked and changes applied as one step: no other commit comes between.
  ///
  /// @throws StorageException `TOO_LARGE` when a key or the commit exceeds [StorageLimits],
  ///   `LEASE_NOT_FOUND` when a put names an unknown lease, `NO_SPACE` when the quota is reached
  ///   and the commit does not only delete: in these cases, and with `NO_LEADER` and `TIMEOUT`,
  ///   nothing was applied. `INDETERMINATE` when it is unknown whether the commit was applied
  CommitResult commit(Commit commit) throws StorageException;

  /// Delivers every change of the range with a revision above `after` to `listener`.
  ///
  /// Guarantees, for each subscription:
  ///
  /// - *filter*: only changes of the range
  /// - *ordered*: revisions never fall
  /// - *unique*: each change once
  /// - *atomic*: all changes of one commit in one batch
  /// - *reliable*: none missing
  /// - *resumable*: a new subscription after the last seen revision continues without gap or
  ///   repetition
  /// - *bookmarkable*: a progress notification with revision r comes after every change up to r
  /// - *previous*: previous entries are the ones replaced
  /// - *created*: an entry's version is 1 exactly on creation
  ///
  /// A slow listener never delays writers or other listeners: when [WatchOptions#buffer] batches
  /// wait, the subscription ends with `SLOW_CONSUMER`, whose exception has the last revision
  /// delivered. `after` may be a future revision: changes up to that revision are then omitted.
  ///
  /// @param after the revision after which to begin; 0 for everything that is not compacted
  /// @throws StorageException `COMPACTED` when `after` is below the compacted revision
  Subscription watch(KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException;

  /// Returns the newest revision.
  long revision(Consistency consistency) throws StorageException;
}
