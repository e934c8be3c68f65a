package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.peer.log.StorageMonitoring;
import io.binnacle.backend.raft.peer.transfer.SnapshotSender;
import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState;
import io.binnacle.backend.raft.snapshot.DamagedSnapshotException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the leader's log to one follower in a pipeline, without waiting for the answers to earlier
/// calls.
///
/// All calls use one connection, and the follower handles them in order, so each call may assume
/// that the follower has the entries of the calls before it. After a failure, or when the follower
/// reports that an entry is missing, everything that is not acknowledged is sent again.
///
/// The appender has a thread of its own for all that may block. A small call to a follower that has
/// acknowledged everything is sent by the thread that causes it, which is quicker than waking
/// another. Thread-safe.
final class PipelinedLogAppender extends LogAppenderBase {
  private static final Logger LOG = LoggerFactory.getLogger(PipelinedLogAppender.class);
  private static final int MAX_CALLS = 32;
  private static final long MAX_BYTES = 4 << 20;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// So many calls of at most so many bytes fit into the buffer of a socket, so that writing them
  /// cannot block.
  private static final int MAX_DIRECT_CALLS = 4;

  private static final int MAX_DIRECT_BYTES = 12 << 10;

  /// The term in which this member leads. The member's own term may be later already.
  private final long term;

  private final RatisTransport transport;
  private final SnapshotSender snapshots;
  private final SnapshotTransferState transfers;
  private final StorageMonitoring reports;
  private final WorkSignal signal;
  private final AtomicReference<@Nullable Failure> lastFailure = new AtomicReference<>();
  private final CommitIndexNotifier commitNotifier =
      new CommitIndexNotifier(new NotifiedFollower());

  /// Held to move the index of the next entry to send, and to send. Only the appender's own thread
  /// waits for it.
  private final ReentrantLock sendLock = new ReentrantLock();

  /// Calls without an answer, including heartbeats.
  private final AtomicInteger openCalls = new AtomicInteger();

  private volatile Pipeline pipeline;

  PipelinedLogAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      RatisTransport transport,
      SnapshotTransferState transfers,
      StorageMonitoring reports) {
    super(server, state, follower);
    this.reports = reports;
    this.transport = transport;
    this.transfers = transfers;
    this.term = server.getInfo().getCurrentTerm();
    this.snapshots =
        new SnapshotSender(
            server,
            term,
            follower,
            transport.connections(),
            transfers,
            index -> SnapshotConfiguration.at(index, server));
    this.pipeline = new Pipeline(follower.getNextIndex());
    this.signal = new WorkSignal(toString(), this::hasWork);
  }

  /// The unanswered calls with entries since the last failure. Heartbeats are not counted: they are
  /// answered at once, and are sent even while the follower's disk is slow.
  private static final class Pipeline {
    /// The index of the first entry.
    private final long begin;

    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /// The time of the last answer, or of the first call after all earlier ones were answered.
    private volatile long lastAnswerAt = System.nanoTime();

    Pipeline(long begin) {
      this.begin = begin;
    }

    void addCall(int size) {
      bytes.addAndGet(size);
      if (calls.getAndIncrement() == 0) {
        lastAnswerAt = System.nanoTime();
      }
    }

    void removeCall(int size) {
      lastAnswerAt = System.nanoTime();
      bytes.addAndGet(-size);
      calls.decrementAndGet();
    }

    boolean isStalled() {
      return calls.get() > 0 && System.nanoTime() - lastAnswerAt > ANSWER_NANOS;
    }

    boolean isFull() {
      return calls.get() >= MAX_CALLS || bytes.get() >= MAX_BYTES;
    }
  }

  /// The failure that ended a pipeline.
  ///
  /// @param reply the follower's answer; null when the call failed
  /// @param cause why the call failed; null when the follower answered
  private record Failure(
      Pipeline pipeline,
      AppendEntriesRequestProto request,
      @Nullable AppendEntriesReplyProto reply,
      @Nullable Throwable cause) {}

  private final class NotifiedFollower implements CommitIndexNotifier.Follower {
    @Override
    public long commitIndex() {
      return getRaftLog().getLastCommittedIndex();
    }

    @Override
    public boolean needsHeartbeatFor(long commitIndex) {
      return getFollower().getCommitIndex() < commitIndex
          && getFollower().getMatchIndex() >= commitIndex
          && isRunning()
          && !hasAppendEntries();
    }

    @Override
    public void triggerHeartbeat() {
      PipelinedLogAppender.this.triggerHeartbeat();
    }
  }

  CommitIndexNotifier commitNotifier() {
    return commitNotifier;
  }

  /// Called by Ratis when there is a new entry or a new commit index.
  @Override
  public void notifyLogAppender() {
    if (hasWork()) {
      sendDirectly();
    }
    commitNotifier.notifyIfDue();
    signal.signal();
  }

  /// Sends one call on the caller's thread, unless that could block.
  private void sendDirectly() {
    if (sendLock.isHeldByCurrentThread() || !sendLock.tryLock()) {
      return;
    }
    try {
      long next = getFollower().getNextIndex();
      if (isRunning()
          && hasWork()
          && lastFailure.get() == null
          && openCalls.get() < MAX_DIRECT_CALLS
          && getFollower().getMatchIndex() == next - 1
          && next >= getRaftLog().getNextIndex() - 1) {
        AppendEntriesRequestProto request = nextRequest();
        if (request != null && request.getSerializedSize() <= MAX_DIRECT_BYTES) {
          send(request, /* mayConnect= */ false);
        }
      }
    } catch (RaftLogIOException | RuntimeException e) {
      // The appender's own thread meets the same failure, and handles it.
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("member", getFollowerId())
          .log("failed to read the log entries for a member");
    } finally {
      sendLock.unlock();
    }
  }

  @Override
  public long getCallId() {
    return CallId.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return CallId.getComparator();
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  private boolean hasWork() {
    return lastFailure.get() != null
        || getHeartbeatWaitTimeMs() <= 0
        || (hasAppendEntries() && !pipeline.isFull());
  }

  @Override
  public void run() throws InterruptedException, IOException {
    try {
      sendAll();
    } finally {
      snapshots.close();
    }
  }

  private void sendAll() throws InterruptedException, IOException {
    while (isRunning()) {
      sendLock.lockInterruptibly();
      try {
        sendWhatIsDue();
      } catch (RuntimeException e) {
        // The appender must not end while this member leads, see `sendEntries`.
        if (isRunning()) {
          LOG.atWarn()
              .setCause(e)
              .addKeyValue("member", getFollowerId())
              .log("failed to replicate to a member; retrying");
          getServer().properties().minRpcTimeout().sleep();
        }
      } finally {
        sendLock.unlock();
      }
      if (isRunning() && !hasWork()) {
        signal.await(Math.max(1, getHeartbeatWaitTimeMs()), TimeUnit.MILLISECONDS);
      }
      getLeaderState().checkHealth(getFollower());
    }
  }

  private void sendWhatIsDue() throws InterruptedException, IOException {
    snapshots.releaseLogWhenCaughtUp();
    Failure failure = lastFailure.getAndSet(null);
    if (failure != null && failure.pipeline() == pipeline) {
      recover(failure);
      commitNotifier.notifyAgain();
    } else if (pipeline.isStalled()) {
      restartAt(firstUnacknowledged(pipeline));
    }
    if (getHeartbeatWaitTimeMs() <= 0 || (hasAppendEntries() && !pipeline.isFull())) {
      SnapshotInfo snapshot = shouldInstallSnapshot();
      if (snapshot == null) {
        snapshot = sendEntries();
      }
      if (snapshot == null) {
        return;
      }
      if (pipeline.calls.get() == 0) {
        sendSnapshot(snapshot);
      } else {
        // The snapshot has to wait for the answers to the calls with entries.
        getServer().properties().rpcSleepTime().sleep();
      }
    }
  }

  /// Sends a heartbeat or the next entries. A failure must not end the appender: Ratis would then
  /// consider a joining member caught up.
  ///
  /// @return a snapshot to send instead of an entry that cannot be read
  private @Nullable SnapshotInfo sendEntries() throws InterruptedException {
    try {
      AppendEntriesRequestProto request = nextRequest();
      if (request != null) {
        send(request, /* mayConnect= */ true);
      } else if (hasAppendEntries()) {
        // The entry before them is in a snapshot that is being replaced.
        getServer().properties().rpcSleepTime().sleep();
      }
      return null;
    } catch (RaftLogIOException e) {
      long next = getFollower().getNextIndex();
      SnapshotInfo snapshot = getServer().getStateMachine().getLatestSnapshot();
      boolean isCovered = snapshot != null && snapshot.getIndex() >= next;
      // Ratis may just have purged the entry.
      if (!isCovered || getRaftLog().getTermIndex(next) != null) {
        reports.problems().readFailed(transport.logDirectory().fileWith(next), e);
      }
      if (isCovered) {
        return snapshot;
      }
      // The repair writes a snapshot. Until then, the follower gets only heartbeats.
      TimeUnit.MILLISECONDS.sleep(getHeartbeatWaitTimeMs());
      return null;
    }
  }

  /// Returns a heartbeat if one is due, or else the next entries; null if there are none.
  private @Nullable AppendEntriesRequestProto nextRequest() throws RaftLogIOException {
    boolean onlyHeartbeat = getHeartbeatWaitTimeMs() <= 0;
    // Must come before the request gets the commit index: a heartbeat that is triggered later is
    // for a newer commit index.
    resetHeartbeatTrigger();
    long next = getFollower().getNextIndex();
    TermIndex previous = getPrevious(next);
    List<LogEntryProto> entries = onlyHeartbeat ? List.of() : readEntries(next);
    // Only the first entry, and the one after a snapshot that was sent, need no predecessor.
    boolean isAnchored =
        previous != null || next == 0 || next == getFollower().getSnapshotIndex() + 1;
    if (!onlyHeartbeat && (!isAnchored || entries.isEmpty())) {
      return null;
    }
    AppendEntriesRequestProto request =
        getLeaderState()
            .newAppendEntriesRequestProto(
                getFollower(), entries, previous, CallId.getAndIncrement());
    // Ratis reads the commit index after it has checked the term, so that may be a later leader's.
    return getServer().getInfo().getCurrentTerm() == term
        ? LostLogCheck.withAcknowledged(request, getFollower().getMatchIndex())
        : null;
  }

  /// Reads the entries of one call. Ratis' own method is unusable after it has failed once.
  private List<LogEntryProto> readEntries(long first) throws RaftLogIOException {
    List<LogEntryProto> entries = new ArrayList<>();
    long bytes = 0;
    for (long index = first, end = getRaftLog().getNextIndex(); index < end; index++) {
      LogEntryProto entry;
      try {
        entry =
            Optional.ofNullable(getRaftLog().get(index))
                .orElseThrow(
                    () -> new RaftLogIOException("the log lacks entries that a member needs"));
      } catch (RaftLogIOException e) {
        if (entries.isEmpty()) {
          throw e;
        }
        break;
      }
      bytes += entry.getSerializedSize();
      if (bytes > MAX_BYTES && !entries.isEmpty()) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  // The result of the call, including a failure, is handled by `handleAnswer`.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void send(AppendEntriesRequestProto request, boolean mayConnect) {
    int entries = request.getEntriesCount();
    int size = request.getSerializedSize();
    Timestamp sendTime = Timestamp.currentTime();
    getFollower().updateLastRpcSendTime(entries == 0);
    Pipeline current = pipeline;
    // The answer to a heartbeat repeats the leader's commit index, even if the follower could
    // commit
    // only the part that was on its disk.
    long surelyOnDisk = entries > 0 ? Long.MAX_VALUE : getFollower().getMatchIndex();
    if (entries > 0) {
      current.addCall(size);
      getFollower().increaseNextIndex(request.getEntries(entries - 1).getIndex() + 1);
    }
    openCalls.incrementAndGet();
    transport
        .append(request, mayConnect)
        .whenComplete(
            (reply, failure) -> {
              openCalls.decrementAndGet();
              if (entries > 0) {
                current.removeCall(size);
              }
              if (reply != null) {
                getLeaderState()
                    .onFollowerCommitIndex(
                        getFollower(), Math.min(reply.getFollowerCommit(), surelyOnDisk));
              }
              handleAnswer(current, request, sendTime, reply, failure);
              signal.signal();
            });
  }

  private void handleAnswer(
      Pipeline current,
      AppendEntriesRequestProto request,
      Timestamp sendTime,
      @Nullable AppendEntriesReplyProto reply,
      @Nullable Throwable failure) {
    if (reply == null) {
      lastFailure.set(new Failure(current, request, null, failure));
      return;
    }
    getFollower().updateLastRpcResponseTime();
    getFollower().updateLastRespondedAppendEntriesSendTime(sendTime);
    if (reply.getResult() != AppendResult.SUCCESS) {
      lastFailure.set(new Failure(current, request, reply, null));
    } else if (request.getEntriesCount() > 0) {
      if (getFollower().updateMatchIndex(reply.getMatchIndex())) {
        transfers.countProgress(getFollowerId().toString());
        getLeaderState().onFollowerSuccessAppendEntries(getFollower());
      }
      commitNotifier.notifyIfDue();
    }
    getLeaderState().onAppendEntriesReply(this, reply);
  }

  /// Begins a new pipeline after a failure.
  private void recover(Failure failure) throws InterruptedException {
    AppendEntriesReplyProto reply = failure.reply();
    if (reply == null) {
      // The connections log once that a member cannot be reached.
      LOG.atDebug()
          .addKeyValue("member", getFollowerId())
          .setCause(failure.cause())
          .log("failed to send log entries");
      getServer().properties().rpcSleepTime().sleep();
      restartAt(firstUnacknowledged(failure.pipeline()));
      return;
    }
    switch (reply.getResult()) {
      case INCONSISTENCY -> {
        // A follower rejects entries that are in its snapshot, as happens when they are sent again
        // after a lost response. They count as acknowledged; otherwise a joining member would wait
        // for the next write. But the follower has not compared them, so they must commit nothing.
        long committed = Math.min(reply.getFollowerCommit(), getRaftLog().getLastCommittedIndex());
        if (getFollower().updateMatchIndex(committed)) {
          getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
        long first =
            failure.request().getEntriesCount() > 0
                ? failure.request().getEntries(0).getIndex()
                : RaftLog.INVALID_LOG_INDEX;
        restartAt(getNextIndexForInconsistency(first, reply.getNextIndex()));
      }
      case NOT_LEADER -> {
        onFollowerTerm(reply.getTerm());
        restartAt(firstUnacknowledged(failure.pipeline()));
      }
      default -> {
        getServer().properties().rpcSleepTime().sleep();
        restartAt(firstUnacknowledged(failure.pipeline()));
      }
    }
  }

  /// Returns the index of the first entry that the follower has not acknowledged.
  private long firstUnacknowledged(Pipeline ended) {
    return Math.max(getFollower().getMatchIndex() + 1, ended.begin);
  }

  private void restartAt(long next) {
    getFollower().setNextIndex(next);
    pipeline = new Pipeline(next);
  }

  private void sendSnapshot(SnapshotInfo snapshot) throws InterruptedException {
    SnapshotSender.Result result;
    try {
      result = snapshots.send(snapshot);
    } catch (IOException | RuntimeException e) {
      reports.snapshots().countTransfer(/* succeeded= */ false);
      if (e instanceof DamagedSnapshotException damage) {
        reports.problems().readFailed(damage.file(), damage);
      }
      LOG.atWarn()
          .addKeyValue("member", getFollowerId())
          .addKeyValue("reason", String.valueOf(e))
          .log("failed to send a snapshot; retrying");
      getServer().properties().rpcSleepTime().sleep();
      return;
    }
    InstallSnapshotReplyProto reply = result.reply();
    reports.snapshots().countTransfer(reply.getServerReply().getSuccess());
    if (reply.getServerReply().getSuccess()) {
      getFollower().setSnapshotIndex(result.index());
      pipeline = new Pipeline(getFollower().getNextIndex());
    }
    switch (reply.getResult()) {
      case NOT_LEADER -> onFollowerTerm(reply.getTerm());
      case SUCCESS, SNAPSHOT_UNAVAILABLE, ALREADY_INSTALLED, SNAPSHOT_EXPIRED ->
          getFollower().setAttemptedToInstallSnapshot();
      default -> {}
    }
  }
}
