package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Lists the members and, on the leader, changes them. Thread-safe.
public final class MembershipCoordinator {
  /// The maximum number of log entries by which a learner may lag when it is promoted. It receives
  /// them during the promotion.
  private static final long MAX_PROMOTION_LAG = 1000;

  private static final long ANSWER_MILLIS = 1000;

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
    Map<String, RegisteredMember> entries = registry.get().members();
    List<String> voters = status.voters();
    List<String> learners = status.learners();
    Optional<String> leader = status.leader();
    long newest = Math.max(applied.get(), status.commitIndex());
    List<Member> members = new ArrayList<>();
    Map<String, Long> indexes = otherAppliedIndexes();
    indexes.put(status.self(), applied.get());
    for (Map.Entry<String, RegisteredMember> entry : entries.entrySet()) {
      String id = entry.getKey();
      if (!voters.contains(id) && !learners.contains(id)) {
        continue;
      }
      Member.Role role =
          learners.contains(id)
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

  /// Asks the other members for the index of their last applied log entry.
  private Map<String, Long> otherAppliedIndexes() {
    Map<String, CompletableFuture<Optional<Long>>> pending = new TreeMap<>();
    for (String member : status.others()) {
      pending.put(
          member,
          CompletableFuture.supplyAsync(() -> appliedIndex(member), VIRTUAL_THREADS)
              // The timeout in appliedIndex does not cover the time to connect.
              .completeOnTimeout(Optional.empty(), ANSWER_MILLIS, TimeUnit.MILLISECONDS));
    }
    Map<String, Long> indexes = new TreeMap<>();
    pending.forEach(
        (member, answer) -> answer.join().ifPresent(index -> indexes.put(member, index)));
    return indexes;
  }

  private Optional<Long> appliedIndex(String member) {
    try {
      byte[] answer =
          connections
              .call(member, ConnectionType.REQUESTS, CallKind.PROGRESS.code(), new byte[0])
              .get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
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
    if (!status.isLeader()) {
      throw new StorageException(
          StorageException.Code.NO_LEADER, "only the leader can change the members");
    }
    changeLock.lock();
    try {
      switch (change) {
        case MemberChange.Add add -> add(add);
        case MemberChange.Promote promote -> promote(id(promote.name()));
        case MemberChange.Remove remove -> remove(id(remove.name()));
        case MemberChange.TransferLeadership transfer -> transferLeadership(id(transfer.name()));
      }
    } finally {
      changeLock.unlock();
    }
  }

  private void add(MemberChange.Add add) throws StorageException, IOException {
    if (add.replaces().isPresent()) {
      removeReplaced(add.replaces().get());
    }
    for (Map.Entry<String, RegisteredMember> entry : registry.get().members().entrySet()) {
      if (entry.getValue().name().equals(add.name()) && !entry.getKey().equals(add.id())) {
        throw refusal(
            "a member named "
                + add.name()
                + " already exists; remove it first, or give the new member another name");
      }
    }
    batcher
        .propose(
            operationId ->
                new Operation.PutMember(
                    operationId, add.id(), new RegisteredMember(add.name(), add.address())),
            Deadline.usual())
        .orThrow();
    if (!status.isVoter(add.id()) && !status.learners().contains(add.id())) {
      if (add.learner()) {
        reconfiguration.addLearner(add.id());
      } else {
        reconfiguration.addVoter(add.id());
      }
    }
  }

  private void removeReplaced(String id) throws StorageException, IOException {
    if (registry.get().removed().contains(id)) {
      return;
    }
    if (id.equals(status.self()) || appliedIndex(id).isPresent()) {
      throw refusal(name(id) + " is still running, so it cannot be replaced; stop it first");
    }
    remove(id);
  }

  private void promote(String id) throws StorageException, IOException {
    if (status.isVoter(id)) {
      return;
    }
    long lag = status.commitIndex() - appliedIndex(id).orElse(0L);
    if (lag > MAX_PROMOTION_LAG) {
      throw refusal(name(id) + " has not caught up: it lags by " + lag + " log entries");
    }
    reconfiguration.promote(id);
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
    Map<String, Long> indexes = otherAppliedIndexes();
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

  private static StorageException refusal(String message) {
    return new StorageException(StorageException.Code.MEMBER, message);
  }
}
