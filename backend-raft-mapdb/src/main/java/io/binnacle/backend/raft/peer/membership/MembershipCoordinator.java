package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.ratis.RaftReconfiguration;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Lists the members and, on the leader, changes them. Thread-safe.
///
/// A member enters the registry before the Raft configuration, and leaves it afterward. So each
/// interrupted change leaves at most a *joining* member, which is only in the registry. Every
/// change can continue from there.
public final class MembershipCoordinator {
  /// The maximum number of log entries by which a learner may lag when it is promoted. It receives
  /// them before it becomes a voter.
  private static final long MAX_PROMOTION_LAG = 1000;

  private static final long ANSWER_MILLIS = 1000;

  /// How long a member may take to answer when a change depends on whether it runs.
  private static final long PROBE_MILLIS = 5000;

  /// Long enough for Ratis to give up on a new member that has stopped.
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(45);

  private static final long LOCK_POLL_MILLIS = 100;

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("raft-progress").start(task);

  private final RaftStatus status;
  private final RaftReconfiguration reconfiguration;
  private final PeerConnections connections;
  private final ProposalBatcher batcher;
  private final AppliedIndex applied;
  private final Supplier<MemberRegistry> registry;

  /// Held during a change, so that there is only one at a time.
  private final ReentrantLock changeLock = new ReentrantLock();

  public MembershipCoordinator(
      RaftStatus status,
      RaftReconfiguration reconfiguration,
      PeerConnections connections,
      ProposalBatcher batcher,
      AppliedIndex applied,
      Supplier<MemberRegistry> registry) {
    this.status = status;
    this.reconfiguration = reconfiguration;
    this.connections = connections;
    this.batcher = batcher;
    this.applied = applied;
    this.registry = registry;
  }

  /// Lists the members as this member knows them, and asks the others how far they have applied the
  /// log.
  public List<Member> list() {
    return status.hasStarted() ? describe(status::isConfigured) : List.of();
  }

  /// Lists the joining members. Without a leader there are none, since the registry may then be
  /// much older than the configuration.
  List<Member> joining() {
    return status.leader().isEmpty() ? List.of() : describe(id -> !status.isConfigured(id));
  }

  private List<Member> describe(Predicate<String> isListed) {
    Map<String, RegisteredMember> entries = new TreeMap<>(registry.get().members());
    entries.keySet().removeIf(isListed.negate());
    List<String> voters = status.voters();
    Optional<String> leader = status.leader();
    long newest = Math.max(applied.get(), status.commitIndex());
    List<Member> members = new ArrayList<>();
    Map<String, Long> indexes = otherAppliedIndexes(entries.keySet(), ANSWER_MILLIS);
    indexes.put(status.self(), applied.get());
    for (Map.Entry<String, RegisteredMember> entry : entries.entrySet()) {
      String id = entry.getKey();
      Member.Role role =
          !voters.contains(id)
              ? Member.Role.LEARNER
              : leader.equals(Optional.of(id)) ? Member.Role.LEADER : Member.Role.FOLLOWER;
      long index = indexes.getOrDefault(id, 0L);
      members.add(
          new Member(
              entry.getValue().name(),
              entry.getValue().address(),
              role,
              index,
              Math.max(0, newest - index),
              indexes.containsKey(id)));
    }
    return members;
  }

  /// Asks members, apart from this one, for the index of their last applied log entry.
  private Map<String, Long> otherAppliedIndexes(Collection<String> members, long timeoutMillis) {
    Map<String, CompletableFuture<Optional<Long>>> pending = new TreeMap<>();
    for (String member : members) {
      if (member.equals(status.self())) {
        continue;
      }
      pending.put(
          member,
          CompletableFuture.supplyAsync(() -> appliedIndex(member, timeoutMillis), VIRTUAL_THREADS)
              // The timeout in appliedIndex does not cover the time to connect.
              .completeOnTimeout(Optional.empty(), timeoutMillis, TimeUnit.MILLISECONDS));
    }
    Map<String, Long> indexes = new TreeMap<>();
    pending.forEach(
        (member, answer) -> answer.join().ifPresent(index -> indexes.put(member, index)));
    return indexes;
  }

  private Optional<Long> appliedIndex(String member, long timeoutMillis) {
    try {
      byte[] answer =
          CallKind.PROGRESS.request(connections, member).get(timeoutMillis, TimeUnit.MILLISECONDS);
      return Optional.of(ByteBuffer.wrap(answer).getLong());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  /// Changes the members, if this member is the leader.
  ///
  /// @throws StorageException `NO_LEADER` when this member is not the leader, or has lost the
  ///   leadership
  void apply(MemberChange change) throws StorageException, IOException {
    lockFor(change);
    try {
      if (!status.isLeader()) {
        throw new StorageException(
            StorageException.Code.NO_LEADER, "only the leader can change the members");
      }
      switch (change) {
        case MemberChange.Add add -> add(add, add.replaces().isPresent());
        case MemberChange.AddOrReplace replacing -> addOrReplace(replacing.add());
        case MemberChange.Promote promote -> promote(id(promote.name()));
        case MemberChange.Remove remove -> removeKeepingQuorum(id(remove.name()));
        case MemberChange.TransferLeadership transfer -> transferLeadership(id(transfer.name()));
      }
    } finally {
      changeLock.unlock();
    }
  }

  /// Waits for the change that is in progress. A removal cancels the join or promotion of its
  /// member.
  private void lockFor(MemberChange change) throws StorageException, IOException {
    Deadline deadline = Deadline.after(LOCK_TIMEOUT);
    try {
      while (!changeLock.tryLock(LOCK_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (change instanceof MemberChange.Remove remove) {
          reconfiguration.cancelStaging(id(remove.name()));
        }
        if (deadline.passed()) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "another membership change is in progress; wait for it, or remove the joining"
                  + " member");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(
          StorageException.Code.TIMEOUT, "the wait for another change was interrupted", e);
    }
  }

  private void addOrReplace(MemberChange.Add add) throws StorageException, IOException {
    requireNotRemoved(add);
    for (String id : status.others()) {
      RegisteredMember entry = registry.get().members().get(id);
      // A founder may not be registered yet.
      boolean hasName =
          entry == null ? MemberIdentity.hasName(id, add.name()) : entry.name().equals(add.name());
      if (hasName && !id.equals(add.id())) {
        requireStopped(id);
        // Nobody has asked for this removal, so the new member waits until it is safe.
        waitFor(mayBeRestarting(id, add).or(() -> obstacleToRemoving(id)));
        remove(id);
      }
    }
    // An earlier attempt may have removed the member.
    add(
        add,
        registry.get().removed().stream().anyMatch(id -> MemberIdentity.hasName(id, add.name())));
  }

  /// A member cannot come back while another server has its address.
  private Optional<String> mayBeRestarting(String id, MemberChange.Add add) {
    RegisteredMember entry = registry.get().members().get(id);
    if (entry == null
        || entry.address().equals(add.address())
        || status.silence(id).compareTo(Membership.REPLACEMENT_DELAY) >= 0) {
      return Optional.empty();
    }
    return Optional.of(
        "%s at %s may only be restarting; wait %d minutes, or run \"binnacle member remove %1$s\""
            .formatted(entry.name(), entry.address(), Membership.REPLACEMENT_DELAY.toMinutes()));
  }

  private void requireNotRemoved(MemberChange.Add add) throws StorageException {
    if (registry.get().removed().contains(add.id())) {
      throw refusal("the member " + add.id() + " was removed from the cluster");
    }
  }

  /// @param isReplacement whether the member takes the place of a lost one. Two of those must not
  ///   wait for each other
  private void add(MemberChange.Add add, boolean isReplacement)
      throws StorageException, IOException {
    requireNotRemoved(add);
    if (add.replaces().isPresent()) {
      removeReplaced(add.replaces().get());
    }
    freeName(add);
    RegisteredMember member = new RegisteredMember(add.name(), add.address());
    if (!member.equals(registry.get().members().get(add.id()))) {
      batcher
          .propose(
              operationId -> new Operation.PutMember(operationId, add.id(), member),
              Deadline.usual())
          .orThrow();
    }
    if (status.isConfigured(add.id())) {
      return;
    }
    if (!isRunning(add.id())) {
      throw new StorageException(
          StorageException.Code.TIMEOUT,
          "the leader cannot reach " + add.name() + " at " + add.address());
    }
    if (add.learner()) {
      reconfiguration.addLearner(add.id());
    } else {
      waitFor(isReplacement ? Optional.empty() : voterIsDown());
      reconfiguration.addVoter(add.id());
    }
  }

  /// Removes a member of the same name that never finished joining.
  private void freeName(MemberChange.Add add) throws StorageException, IOException {
    for (Map.Entry<String, RegisteredMember> entry : registry.get().members().entrySet()) {
      if (entry.getValue().name().equals(add.name()) && !entry.getKey().equals(add.id())) {
        if (status.isConfigured(entry.getKey())) {
          throw refusal(
              "a member named "
                  + add.name()
                  + " already exists; remove it first, or give the new member another name");
        }
        removeReplaced(entry.getKey());
      }
    }
  }

  private boolean isRunning(String id) {
    return id.equals(status.self()) || appliedIndex(id, PROBE_MILLIS).isPresent();
  }

  private void removeReplaced(String id) throws StorageException, IOException {
    if (registry.get().removed().contains(id)) {
      return;
    }
    requireStopped(id);
    remove(id);
  }

  private void requireStopped(String id) throws StorageException {
    if (isRunning(id)) {
      throw refusal(name(id) + " is still running, so it cannot be replaced; stop it first");
    }
  }

  private void promote(String id) throws StorageException, IOException {
    if (status.isVoter(id)) {
      return;
    }
    long lag =
        status.commitIndex()
            - appliedIndex(id, PROBE_MILLIS)
                .orElseThrow(() -> refusal(name(id) + " is unreachable; start it, or remove it"));
    // A joining member receives no entries until it is promoted.
    if (lag > MAX_PROMOTION_LAG && status.isConfigured(id)) {
      throw refusal(name(id) + " has not caught up: it lags by " + lag + " log entries");
    }
    refuseFor(voterIsDown());
    reconfiguration.addVoter(id);
  }

  private void removeKeepingQuorum(String id) throws StorageException, IOException {
    refuseFor(obstacleToRemoving(id));
    remove(id);
  }

  private Optional<String> obstacleToRemoving(String id) {
    List<String> remaining = status.voters().stream().filter(voter -> !voter.equals(id)).toList();
    return status.isVoter(id) && !remaining.isEmpty()
        ? lackOfQuorum("removing " + name(id), remaining)
        : Optional.empty();
  }

  /// A configuration takes effect before it is committed. Without a majority of its voters, there
  /// would be no leader to undo it.
  private Optional<String> lackOfQuorum(String change, List<String> voters) {
    List<String> silent = silentNames(voters);
    int reachable = voters.size() - silent.size();
    if (reachable > voters.size() / 2) {
      return Optional.empty();
    }
    return Optional.of(
        "%s would leave the cluster without a quorum: %d of %d voters would be reachable; first start or remove the unreachable members: %s"
            .formatted(change, reachable, voters.size(), String.join(", ", silent)));
  }

  /// With another voter, the cluster would stop when that one fails too.
  private Optional<String> voterIsDown() {
    List<String> silent = silentNames(status.voters());
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no voter is added while another is down; first start or remove the unreachable members: "
                + String.join(", ", silent));
  }

  private List<String> silentNames(List<String> members) {
    Set<String> responding = otherAppliedIndexes(members, PROBE_MILLIS).keySet();
    return members.stream()
        .filter(id -> !id.equals(status.self()) && !responding.contains(id))
        .map(this::name)
        .sorted()
        .toList();
  }

  private void remove(String id) throws StorageException, IOException {
    List<String> voters = status.voters();
    if (voters.equals(List.of(id))) {
      throw refusal(name(id) + " is the last voter; stop it instead");
    }
    if (id.equals(status.self())) {
      transferLeadership(mostAdvancedOther());
      // The caller tries again, with the new leader.
      throw new StorageException(
          StorageException.Code.NO_LEADER, "leadership was transferred before the removal");
    }
    reconfiguration.remove(id);
    batcher
        .propose(operationId -> new Operation.RemoveMember(operationId, id), Deadline.usual())
        .orThrow();
  }

  private String mostAdvancedOther() throws StorageException {
    Map<String, Long> indexes = otherAppliedIndexes(status.voters(), ANSWER_MILLIS);
    return status.voters().stream()
        .filter(id -> !id.equals(status.self()))
        .filter(indexes::containsKey)
        .max(Comparator.comparing(indexes::get))
        .orElseThrow(() -> refusal("no other voter is reachable to take over as the leader"));
  }

  private void transferLeadership(String id) throws StorageException, IOException {
    if (!status.isVoter(id)) {
      throw refusal(name(id) + " is not a voter, so it cannot become the leader; promote it first");
    }
    if (!id.equals(status.self())) {
      reconfiguration.transferLeadership(id);
    }
  }

  private String id(String name) throws StorageException {
    return registry.get().members().entrySet().stream()
        .filter(entry -> entry.getValue().name().equals(name))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow(() -> refusal("there is no member " + name));
  }

  private String name(String id) {
    RegisteredMember entry = registry.get().members().get(id);
    return entry == null ? id : entry.name();
  }

  /// Makes a joining member try again.
  private static void waitFor(Optional<String> obstacle) throws StorageException {
    if (obstacle.isPresent()) {
      throw new StorageException(StorageException.Code.TIMEOUT, obstacle.get());
    }
  }

  private static void refuseFor(Optional<String> obstacle) throws StorageException {
    if (obstacle.isPresent()) {
      throw refusal(obstacle.get());
    }
  }

  private static StorageException refusal(String message) {
    return new StorageException(StorageException.Code.MEMBER, message);
  }
}
