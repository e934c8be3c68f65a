package io.binnacle.backend.raft;

import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.MemberDiagnostics;
import io.binnacle.backend.raft.peer.MemberIo;
import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.backend.raft.peer.MemberSettings;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.memory.HeapPlan;
import io.binnacle.mvcc.ForwardingLeases;
import io.binnacle.mvcc.HistoryCompaction;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The storage backend of one member of a Raft group. Thread-safe.
final class RaftBackend implements StorageBackend {
  private static final Logger LOG = LoggerFactory.getLogger(RaftBackend.class);

  /// Each snapshot contains the history, so it is limited to this size, unless the store is large.
  private static final long HISTORY_BYTES = 256 << 20;

  private static final int HISTORY_PART_OF_DATA = 4;

  private static final String STARTING = "the store is starting";

  private final Path directory;
  private final MemberSettings settings;
  private final MemberIo platform;
  private final Optional<PeerNetwork> network;
  private final BiConsumer<String, Throwable> whenFailed;
  private final MemberMeters meters;
  private final RecentLatencies commitLatencies = new RecentLatencies();
  private final RaftStore store;
  private final RaftMaintenance maintenance;
  private final HistoryCompaction compaction;
  private final AtomicReference<Optional<RaftMember>> running =
      new AtomicReference<>(Optional.empty());
  private volatile boolean isClosed;
  private volatile String startupState = STARTING;
  private volatile Optional<Release> release = Optional.empty();

  /// Creates a backend whose store is not open yet.
  ///
  /// @param network the network to the other members; empty for a single member, which opens no
  ///   socket
  /// @param whenFailed called when the store has failed and can no longer be used
  RaftBackend(
      Path directory,
      HistoryLimits history,
      MemberSettings settings,
      MemberIo platform,
      Optional<PeerNetwork> network,
      BiConsumer<String, Throwable> whenFailed,
      MemberMeters meters) {
    this.settings = settings;
    this.platform = platform;
    this.network = network;
    this.directory = directory;
    this.whenFailed = whenFailed;
    this.meters = meters;
    this.store = new RaftStore(this, commitLatencies, meters);
    this.maintenance = new RaftMaintenance(this, directory, commitLatencies);
    this.compaction = new HistoryCompaction(this, history, this::oldestRevisionThatFits);
  }

  @Override
  public void start() throws SpiException {
    try {
      RaftMember member =
          new RaftMember(
              directory,
              settings,
              platform,
              network,
              whenFailed,
              meters,
              problem -> startupState = problem.message());
      release.ifPresent(member.releases()::setOwn);
      running.set(Optional.of(member));
      member.start();
      compaction.start();
    } catch (IOException e) {
      throw SpiException.misconfigured("the store cannot be opened: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SpiException(
          ErrorKind.UNAVAILABLE, "INTERRUPTED", "the store was interrupted during startup", e);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    compaction.close();
    Optional<RaftMember> member = running.getAndSet(Optional.empty());
    try {
      if (member.isPresent()) {
        member.get().close();
      }
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("failed to close the log cleanly; it contains all acknowledged writes");
    }
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return new ForwardingLeases(
        () -> running.get().map(RaftLeases::new).orElseThrow(RevisionTimeline::closedException));
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Optional<Membership> membership() {
    return network.isEmpty() ? Optional.empty() : Optional.of(new RaftMembership(this));
  }

  /// Sets the release that the member tells from its start on.
  void setRelease(Release own) {
    release = Optional.of(own);
  }

  @Override
  public void awaitProgress() throws InterruptedException {
    Optional<RaftMember> member = running.get();
    if (member.isPresent()) {
      member.get().awaitProgress();
    }
  }

  @Override
  public void setStalled(boolean isStalled) {
    running.get().ifPresent(member -> member.setStalled(isStalled));
  }

  @Override
  public StorageHealth health() {
    Optional<RaftMember> runningMember = running.get();
    if (runningMember.isEmpty()) {
      return StorageHealth.down(isClosed ? "the store is closed" : startupState);
    }
    RaftMember member = runningMember.get();
    MemberDiagnostics diagnostics = member.diagnostics();
    if (diagnostics.failure().isPresent()) {
      return StorageHealth.down(diagnostics.failure().get());
    }
    if (member.leader().isEmpty()) {
      // The only voter lacks a leader only until it has elected itself.
      String reason =
          network.isEmpty() || member.isOnlyVoter() ? STARTING : "there is no leader with a quorum";
      return StorageHealth.down(
          diagnostics.snapshotProgress().or(diagnostics::whyNotFollowing).orElse(reason));
    }
    // While a snapshot arrives, the member's commit index stands still, so its lag is zero.
    Optional<String> obstacle = diagnostics.snapshotProgress().or(diagnostics::whyNotFollowing);
    boolean caughtUp = diagnostics.hasCaughtUp() && obstacle.isEmpty();
    boolean readable = caughtUp;
    boolean writable = caughtUp;
    boolean leaderKnown = true;
    String problem =
        caughtUp
            ? diagnostics.corruption().map(StorageProblem::message).orElse("")
            : obstacle.orElse("this member has not caught up with the leader");
    return new StorageHealth(readable, writable, leaderKnown, diagnostics.lag(), problem);
  }

  @Override
  public List<StorageProblem> problems() {
    List<StorageProblem> problems = new ArrayList<>();
    running
        .get()
        .ifPresent(
            member -> {
              member.maintenance().diskSpace().problem().ifPresent(problems::add);
              problems.addAll(member.maintenance().diskSpace().problemsOfVoters());
              member.diagnostics().corruption().ifPresent(problems::add);
            });
    return List.copyOf(problems);
  }

  @Override
  public Set<Capability> capabilities() {
    return network.isEmpty()
        ? Set.of(Capability.DURABLE)
        : Set.of(Capability.DURABLE, Capability.REPLICATED);
  }

  /// Returns the oldest revision for which there is space; 0 for all.
  private long oldestRevisionThatFits() {
    return running.get().map(member -> oldestRevisionThatFits(member.stateMachine())).orElse(0L);
  }

  private static long oldestRevisionThatFits(StoreStateMachine machine) {
    long limit = Math.max(HISTORY_BYTES, machine.storageQuota().used() / HISTORY_PART_OF_DATA);
    long heapLimit = Math.min(limit, HeapPlan.RAFT_HISTORY.bytes());
    return machine.timeline().oldestWithin(heapLimit, limit);
  }

  Optional<RaftMember> runningMember() {
    return running.get();
  }

  /// @throws StorageException when the store is not open, or this member has failed
  RaftMember member() throws StorageException {
    RaftMember member = running.get().orElseThrow(RevisionTimeline::closedException);
    Optional<String> failure = member.diagnostics().failure();
    if (failure.isPresent()) {
      throw new StorageException(StorageException.Code.CLOSED, failure.get());
    }
    return member;
  }

  StoreStateMachine stateMachine() throws StorageException {
    return member().stateMachine();
  }

  void checkNotStarted() {
    if (running.get().isPresent()) {
      throw new IllegalStateException(
          "a store can only be restored or salvaged before it is started");
    }
  }
}
