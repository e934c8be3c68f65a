package io.binnacle.memory;

/// The shares of the Java heap. Every cache, buffer or budget that grows with the heap has its
/// limit here.
///
/// These are limits, not reservations, and different loads fill them. For one server, which has no
/// forks, their sum is 95% of a heap of 512 MiB, so they do not protect the stored data when most
/// are full at once: the server then rejects writes because it is low on memory. Where a process
/// has several control planes, only the first three shares are common to them.
public enum HeapPlan {
  /// All requests and reconciliations, see [MemoryBudget].
  REQUESTS(3.0 / 8),

  /// See [ConnectionBudget]. The minimum holds one request with the largest headers. The maximum
  /// also limits the open files of unauthenticated clients, and the search for one to close.
  CONNECTIONS(1.0 / 8, 16, 512),

  /// The parsed objects that forks of a control plane share.
  FORKED_OBJECTS(1.0 / 16, 0, 256),

  /// The trees and encodings of recently used objects.
  DERIVED_FORMS(1.0 / 16),

  /// What the watch cache keeps for watches that resume.
  RECENT_CHANGES(1.0 / 128, 4, 16),

  /// The keys and the shortest values of the Raft store's history.
  RAFT_HISTORY(1.0 / 16),

  /// Half for the values that the Raft store or a storage engine has read from files, and half for
  /// those that are still in use after the store has removed them from its files.
  STORE_VALUES(1.0 / 16, 0, 512),

  /// The history that `dev` and named clusters keep in the stores `memory` and `h2`, in place of
  /// the two shares of the Raft store. That of `h2` is on disk, but a watch from an old revision
  /// loads it.
  DEV_HISTORY(1.0 / 8, 0, 256),

  /// The events that wait for an audit backend, or that it is writing.
  AUDIT_BUFFER(1.0 / 16, 0, 256),

  /// The keys of changes in the queue of one standby controller. A follower has such queues in
  /// place of the next share.
  STANDBY_KEYS(1.0 / 64),

  /// The large pods that wait in the scheduler.
  WAITING_PODS(1.0 / 8),

  /// The ConfigMaps and Secrets that the containers of hollow nodes started with.
  CONTAINER_INPUTS(1.0 / 16);

  private final long bytes;

  HeapPlan(double fraction) {
    this(fraction, 0, Integer.MAX_VALUE);
  }

  HeapPlan(double fraction, long minMebibytes, long maxMebibytes) {
    long share = (long) (fraction * Runtime.getRuntime().maxMemory());
    this.bytes = Math.clamp(share, minMebibytes << 20, maxMebibytes << 20);
  }

  public long bytes() {
    return bytes;
  }
}
