package io.binnacle.spi.storage;

import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.Ticker;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A revisioned store that is replicated, or shared by several servers. For a store on one machine,
/// implement [StorageEngine] instead, and the server supplies this interface.
///
/// Thread-safe. All calls block; most callers are virtual threads. An interrupt ends the wait, but
/// not a commit that has begun: the caller then gets [StorageException.Code#INDETERMINATE].
///
/// `start` returns when the store is ready, or throws; `close` ends every watch (with
/// [StorageException.Code#CLOSED]) and every waiting call, and leaves everything acknowledged on
/// stable storage. Values with a [source][io.binnacle.spi.value.Bytes#source] may fail afterward.
///
/// ```java
/// backend.start();
/// try {
///   backend.store().commit(Commit.create(Bytes.utf8("/a"), Bytes.utf8("1")));
/// } finally {
///   backend.close();
/// }
/// ```
public interface StorageBackend extends Lifecycle {

  /// The keys and values: reads, commits and watches. The same instance each time.
  Store store();

  /// Leases, with which keys expire. The same instance each time.
  Leases leases();

  /// Compaction, snapshots, status and verification. The same instance each time. Its `restore` and
  /// `verify` are called before `start`.
  Maintenance maintenance();

  /// The members of a replicated store; empty for a store on one machine.
  Optional<Membership> membership();

  /// Tells which server leads, if several can use this store at once. Never blocks and never
  /// throws. Present or empty for the whole life of the backend, also before `start`.
  ///
  /// A *shared* store overrides this method: one that keeps its data outside the servers, in a
  /// database for instance, and so has no [#membership]. Otherwise each of its servers would do the
  /// work of the leader. With it they can also join one another to get the same keys, and report
  /// that they are alive while the store is down.
  ///
  /// @return empty for a store that only one server uses, which then leads; by default what
  ///   [#membership] tells
  /// @since 1.2
  default Optional<Leadership> leadership() {
    return membership()
        .map(
            members ->
                new Leadership(members.cluster(), members.self(), members.leader(), List.of()));
  }

  /// The health of the store. Never blocks and never throws: readiness probes call it.
  StorageHealth health();

  /// The current problems that need more explanation than [#health] can give, or that do not affect
  /// it. Never blocks and never throws: a store finds them in the background.
  ///
  /// A store need not report that its commits fail. The server notices that, and shows the message
  /// of the last [StorageException] as the cause.
  ///
  /// @return by default none
  /// @since 1.4
  default List<StorageProblem> problems() {
    return List.of();
  }

  /// Returns when each of the store's threads in this process is idle, or has completed some work
  /// since the call. The server's watchdog calls this every second after `start`. If a call takes
  /// seconds, the server is [stalled][#setStalled], and after a minute it exits.
  ///
  /// Never wait for another machine: a restart does not bring back a quorum or a database. Return
  /// at once if the store is closed, and throw nothing else.
  ///
  /// ```java
  /// public void awaitProgress() throws InterruptedException {
  ///   long before = writtenBatches;
  ///   while (isWriting && writtenBatches == before) {
  ///     Thread.sleep(50);
  ///   }
  /// }
  /// ```
  ///
  /// @since 1.5
  void awaitProgress() throws InterruptedException;

  /// Reports that this server cannot serve, or can again. A store with [#leadership] should let
  /// another server lead in the meantime. Never blocks and never throws, since any lock may be held
  /// for good: set a volatile field that the election reads. A store for one server ignores it.
  ///
  /// @since 1.5
  void setStalled(boolean isStalled);

  /// The optional capabilities of this store.
  Set<Capability> capabilities();

  /// Returns a copy of this store with its current keys, values, leases and revision, but no
  /// earlier revisions. Later changes of one store do not affect the other. The copy is not started
  /// yet.
  ///
  /// @param ticker the clock by which its leases expire
  /// @return empty if this store does not support forks; most do not
  /// @since 1.2
  default Optional<StorageBackend> fork(Ticker ticker) {
    return Optional.empty();
  }
}
