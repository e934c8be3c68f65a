package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Writes and reads on any member, and checks that the history is linearizable. Each write has a
/// key of its own, and the store's revisions claim an order, so no order has to be searched for.
/// Thread-safe.
final class Clients {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Trace trace;
  private final AtomicInteger lastKey = new AtomicInteger();

  /// The newest revision of a finished operation. No operation that starts now may precede it.
  private final AtomicLong finished = new AtomicLong();

  private final Map<Bytes, Long> revisionsBefore = new ConcurrentHashMap<>();
  private final Map<Bytes, Long> acknowledged = new ConcurrentHashMap<>();
  private final Set<Bytes> rejected = ConcurrentHashMap.newKeySet();
  private final Queue<Read> reads = new ConcurrentLinkedQueue<>();

  private record Read(long revision, Map<Bytes, Long> contents) {
    static Read of(RaftMember member) {
      StoreRevision newest = member.stateMachine().timeline().newest();
      Map<Bytes, Long> contents = new HashMap<>();
      newest.state().forEach(entry -> contents.put(entry.key(), entry.modRevision()));
      return new Read(newest.number(), contents);
    }
  }

  Clients(Trace trace) {
    this.trace = trace;
  }

  long finishedRevision() {
    return finished.get();
  }

  /// @return whether the write was acknowledged
  boolean write(MemberProcess process, RaftMember member) {
    int number = lastKey.incrementAndGet();
    Bytes key = Bytes.utf8("key-" + number);
    // Large values are read back from the files.
    Change put = new Change.Put(key, Bytes.wrap(new byte[number % 3 * 150]), 0);
    revisionsBefore.put(key, finished.get());
    try {
      Outcome outcome =
          member
              .requests()
              .propose(
                  id -> new Operation.Write(id, List.of(), List.of(put)), Deadline.after(TIMEOUT))
              .orThrow();
      if (outcome instanceof Outcome.WriteResult(CommitResult result) && !process.hasCrashed()) {
        trace.add(process + " acknowledges " + key.utf8() + " at revision " + result.revision());
        acknowledged.put(key, result.revision());
        finished.accumulateAndGet(result.revision(), Math::max);
        return true;
      }
    } catch (StorageException e) {
      if (e.reason() != StorageException.Code.INDETERMINATE && !process.hasCrashed()) {
        rejected.add(key);
      }
    }
    return false;
  }

  /// @return whether the member has answered
  boolean read(MemberProcess process, RaftMember member) {
    long before = finished.get();
    try {
      member.requests().awaitAcknowledged(Deadline.after(TIMEOUT));
    } catch (StorageException e) {
      return false;
    }
    Read read = Read.of(member);
    if (process.hasCrashed()) {
      return false;
    }
    if (read.revision() < before) {
      trace.violation(
          "stale read: %s returns revision %d after revision %d was seen"
              .formatted(process, read.revision(), before));
    }
    reads.add(read);
    finished.accumulateAndGet(read.revision(), Math::max);
    return true;
  }

  /// Compares all operations with the state of a member that has applied them.
  void checkHistory(RaftMember member) {
    Read newest = Read.of(member);
    Map<Bytes, Long> last = newest.contents();
    acknowledged.forEach(
        (key, revision) -> {
          if (!revision.equals(last.get(key))) {
            trace.violation("lost write: " + key.utf8() + " at revision " + revision);
          }
        });
    last.forEach(
        (key, revision) -> {
          if (rejected.contains(key)) {
            trace.violation("rejected write: " + key.utf8() + " was applied");
          } else if (revision <= revisionsBefore.getOrDefault(key, Long.MAX_VALUE)) {
            trace.violation("write order: " + key.utf8() + " precedes an earlier operation");
          }
        });
    for (Read read : reads) {
      Map<Bytes, Long> expected = new HashMap<>(last);
      expected.values().removeIf(revision -> revision > read.revision());
      // A write that has timed out can still arrive, so another member may have read past this one.
      if (read.revision() <= newest.revision() && !expected.equals(read.contents())) {
        trace.violation("diverged read: revision " + read.revision() + " had other contents");
      }
    }
  }
}
