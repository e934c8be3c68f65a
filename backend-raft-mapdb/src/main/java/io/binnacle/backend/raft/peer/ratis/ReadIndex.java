package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.call.LeaderCalls;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.threads.Timeouts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Finds the read index: a log index that covers everything that any member acknowledged before the
/// request.
///
/// A leader may have been deposed without knowing it, so its commit index alone proves nothing.
/// Therefore the leader asks the voters, after the request has arrived, whether they know a later
/// term. A later leader would have been elected by a majority, which would know its term. So if a
/// majority knows no later term, there was no later leader when the request arrived, and the commit
/// index is the read index. All waiting requests share one round of calls.
///
/// A follower's request has the term that the follower knew after its own reader had arrived, which
/// counts as its answer. With three voters, the leader then needs no calls.
///
/// This is section 6.4 of Ongaro's dissertation on Raft. Ratis has a read index as well, but may
/// skip the round of calls. Thread-safe.
public final class ReadIndex {
  private static final long ROUND_TIMEOUT_MILLIS = 1500;

  private final RaftStatus status;
  private final PeerConnections connections;
  private final LeaderCalls leaderCalls;
  private final BooleanSupplier mayConfirm;
  private final Duration roundTimeout;
  private final ReadIndexRounds rounds = new ReadIndexRounds(this::startRound);

  /// @param mayConfirm false if this member may have forgotten a term
  /// @param slowdown how many times as long as usual the members may take to respond
  public ReadIndex(
      RaftStatus status,
      PeerConnections connections,
      LeaderCalls leaderCalls,
      BooleanSupplier mayConfirm,
      double slowdown) {
    this.roundTimeout = Duration.ofMillis((long) (slowdown * ROUND_TIMEOUT_MILLIS));
    this.mayConfirm = mayConfirm;
    this.status = status;
    this.connections = connections;
    this.leaderCalls = leaderCalls;
  }

  /// Finds the index, from any member. Fails when the leader cannot be reached, or cannot prove
  /// that it leads.
  public CompletableFuture<Long> find() {
    if (status.isLeader() && status.isOnlyVoter()) {
      return CompletableFuture.completedFuture(status.commitIndex());
    }
    return rounds.nextRound();
  }

  /// Answers a follower's [CallKind#READ_INDEX].
  ///
  /// @param request the follower's term; empty if it may have forgotten one
  public CompletableFuture<Long> findFor(String follower, byte[] request) {
    long term = status.term();
    if (request.length == Long.BYTES
        && ByteBuffer.wrap(request).getLong() <= term
        && status.isLeader()) {
      Confirmations confirmations = ownConfirmation();
      confirmations.add(follower);
      if (confirmations.result.isDone()) {
        return confirmations.result.thenApply(index -> requireLeadership(term, index));
      }
    }
    return findAsLeader();
  }

  /// Fails when this member does not lead.
  public CompletableFuture<Long> findAsLeader() {
    return status.isLeader()
        ? find()
        : CompletableFuture.failedFuture(new NoQuorumException("this member is not the leader"));
  }

  /// Returns whether this member knows no later term than a leader's `term`.
  public boolean confirmTerm(long term) {
    return status.term() <= term;
  }

  private CompletableFuture<Long> startRound() {
    // Read first, so that the commit index is that of a leader that is ready in this very term.
    long term = status.term();
    if (status.isLeader()) {
      return confirmLeadership(term);
    }
    Optional<String> leader = status.otherLeader();
    if (leader.isEmpty()) {
      return CompletableFuture.failedFuture(new NoQuorumException("there is no leader"));
    }
    byte[] request = mayConfirm.getAsBoolean() ? encode(term) : new byte[0];
    return Timeouts.limit(
        leaderCalls
            .call(leader.get(), CallKind.READ_INDEX, request)
            .thenApply(body -> ByteBuffer.wrap(body).getLong()),
        roundTimeout);
  }

  private static byte[] encode(long term) {
    return ByteBuffer.allocate(Long.BYTES).putLong(term).array();
  }

  private Confirmations ownConfirmation() {
    long index = status.commitIndex();
    Confirmations confirmations = new Confirmations(status.voterGroups(), index);
    confirmations.add(status.self());
    return confirmations;
  }

  private CompletableFuture<Long> confirmLeadership(long term) {
    Confirmations confirmations = ownConfirmation();
    byte[] question = encode(term);
    for (String member : confirmations.groups.stream().flatMap(List::stream).distinct().toList()) {
      if (!member.equals(status.self())) {
        // On its own thread, since the call may have to open a connection first.
        Thread.ofVirtual().name("raft-confirm").start(() -> ask(member, question, confirmations));
      }
    }
    return Timeouts.limit(confirmations.result, roundTimeout)
        .thenApply(index -> requireLeadership(term, index));
  }

  /// The answers are about `term`, and prove nothing if it has ended.
  private long requireLeadership(long term, long index) {
    if (!status.isLeader() || status.term() != term) {
      throw new CompletionException(
          new NoQuorumException("leadership was lost during the request"));
    }
    return index;
  }

  // Only answers are counted, so failed calls can be ignored.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void ask(String member, byte[] question, Confirmations confirmations) {
    CallKind.CONFIRM_TERM
        .request(connections, member, question)
        .whenComplete(
            (body, failure) -> {
              if (failure == null && body.length == 1 && body[0] == 1) {
                confirmations.add(member);
              } else if (failure == null) {
                confirmations.result.completeExceptionally(
                    new NoQuorumException("a newer leader has been elected"));
              }
            });
  }

  /// Counts the voters that confirmed the term, in each group that must agree. Thread-safe.
  private static final class Confirmations {
    private final List<List<String>> groups;
    private final long index;
    private final Set<String> members = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Long> result = new CompletableFuture<>();

    Confirmations(List<List<String>> groups, long index) {
      this.groups = groups;
      this.index = index;
    }

    void add(String member) {
      members.add(member);
      boolean complete =
          groups.stream()
              .allMatch(
                  group -> group.stream().filter(members::contains).count() > group.size() / 2);
      if (complete) {
        result.complete(index);
      }
    }
  }
}
