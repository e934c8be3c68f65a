package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.PeriodicTasks;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the hash of this member's whole state with that of every other member at the same
/// revision, while it is the leader. After it has found a difference, it goes on as a follower too,
/// so that an election does not end the alarm. Thread-safe.
final class CorruptionChecker {
  private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecker.class);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);

  /// Beyond the timeout, a member gets this many times as long as the leader needed. Hashing a
  /// store that the operating system does not cache can take minutes.
  private static final int SLOWER_MEMBER_FACTOR = 4;

  private final Duration interval;
  private final Supplier<StoreStateMachine> store;
  private final ReadBarrier barrier;
  private final RaftStatus status;
  private final PeerConnections connections;
  private final Function<String, String> names;
  private final PeriodicTasks tasks = new PeriodicTasks();
  private volatile HashVerdict verdict = HashVerdict.SOUND;

  /// @param interval the time between two comparisons; zero for no comparisons
  /// @param names returns the name of a member by its id
  CorruptionChecker(
      Duration interval,
      Supplier<StoreStateMachine> store,
      ReadBarrier barrier,
      RaftStatus status,
      PeerConnections connections,
      Function<String, String> names) {
    this.interval = interval;
    this.store = store;
    this.barrier = barrier;
    this.status = status;
    this.connections = connections;
    this.names = names;
  }

  void start() {
    if (interval.isPositive()) {
      tasks.start(Thread.ofVirtual().name("raft-hash"), interval, this::compareIfResponsible);
    }
  }

  void close() {
    tasks.close();
  }

  /// Returns the difference that this member has found, until it is gone.
  Optional<StorageProblem> alarm() {
    HashVerdict last = verdict;
    return last.suspects().isEmpty() ? Optional.empty() : last.among(members()).problem(names);
  }

  private Set<String> members() {
    Set<String> members = new HashSet<>(status.others());
    members.add(status.self());
    return members;
  }

  private void compareIfResponsible() throws InterruptedException {
    if (status.isLeader() || alarm().isPresent()) {
      try {
        compare();
      } catch (UncheckedIOException e) {
        // The unreadable value is reported and repaired elsewhere.
      }
    }
  }

  private void compare() throws InterruptedException {
    StoreRevision newest = store.get().timeline().newest();
    long start = System.nanoTime();
    Bytes hash = newest.hash();
    Duration timeout = ANSWER_TIMEOUT.plusNanos(SLOWER_MEMBER_FACTOR * (System.nanoTime() - start));
    Set<String> members = members();
    Map<String, Bytes> hashes = new HashMap<>(Map.of(status.self(), hash));
    for (String member : members) {
      if (!hashes.containsKey(member)) {
        hashOf(member, newest.number(), timeout).ifPresent(other -> hashes.put(member, other));
      }
    }
    verdict = verdict.among(members).after(hashes, members.size());
    alarm()
        .ifPresent(
            problem ->
                LOG.atError()
                    .addKeyValue("problem", problem.message())
                    .addKeyValue("remedy", problem.remedy())
                    .addKeyValue("revision", newest.number())
                    .log("the members' data differs"));
  }

  /// Returns the state hash of a member; empty if the member does not answer.
  private Optional<Bytes> hashOf(String member, long revision, Duration timeout)
      throws InterruptedException {
    try {
      byte[] answer =
          CallKind.STATE_HASH
              .request(
                  connections, member, ByteBuffer.allocate(Long.BYTES).putLong(revision).array())
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return Optional.of(Bytes.wrap(answer));
    } catch (ExecutionException | TimeoutException e) {
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("member", member)
          .log("failed to read the state hash of a member");
      return Optional.empty();
    }
  }

  /// Returns the hash of this member's state at a revision, for the leader.
  byte[] ownHash(long revision) throws StorageException {
    barrier.await(Deadline.usual());
    return store.get().timeline().at(revision).hash().toArray();
  }
}
