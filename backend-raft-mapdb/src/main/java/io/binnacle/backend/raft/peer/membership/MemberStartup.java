package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a member of a cluster to serve requests: joins the cluster, or catches up with the
/// leader, and registers the member's name and address. Thread-safe.
public final class MemberStartup {
  private static final Logger LOG = LoggerFactory.getLogger(MemberStartup.class);
  private static final long RETRY_SECONDS = 1;

  /// How long the start waits for a leader. The other members may be down.
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

  private final PeerNetwork network;
  private final MemberIdentity identity;
  private final Optional<PendingRejoin> rejoin;
  private final MemberAddressFile addresses;
  private final RaftStatus status;
  private final MembershipClient membership;
  private final ReadBarrier barrier;
  private final ProposalBatcher batcher;
  private final CatchUpProgress progress;
  private final Supplier<MemberRegistry> registry;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasCaughtUp;

  public MemberStartup(
      PeerNetwork network,
      MemberIdentity identity,
      Optional<PendingRejoin> rejoin,
      MemberAddressFile addresses,
      RaftStatus status,
      MembershipClient membership,
      ReadBarrier barrier,
      ProposalBatcher batcher,
      CatchUpProgress progress,
      Supplier<MemberRegistry> registry) {
    this.network = network;
    this.identity = identity;
    this.rejoin = rejoin;
    this.addresses = addresses;
    this.status = status;
    this.membership = membership;
    this.barrier = barrier;
    this.batcher = batcher;
    this.progress = progress;
    this.registry = registry;
  }

  /// Joins the cluster, or catches up with it. When an existing member finds no leader, this method
  /// returns, and the member continues to look for one in the background.
  public void run() throws StorageException, InterruptedException {
    if (!isMember() && join()) {
      hasCaughtUp = true;
      return;
    }
    try {
      awaitLeader(Deadline.after(LEADER_TIMEOUT));
      hasCaughtUp = true;
    } catch (StorageException e) {
      LOG.atWarn()
          .addKeyValue("reason", progress.snapshotProgress().orElse(String.valueOf(e.getMessage())))
          .log("not caught up with the cluster; serving stale reads only");
      Thread.ofVirtual().name("raft-catch-up").start(this::catchUp);
    }
  }

  /// @return false if this member has not been given a cluster to join
  private boolean join() throws StorageException, InterruptedException {
    String address = network.advertisedAddress();
    if (rejoin.isPresent()) {
      boolean learner = identity.origin() == MemberIdentity.Origin.LEARNER;
      membership.join(
          new MemberChange.Add(
              identity.member(),
              network.name(),
              address,
              learner,
              rejoin.map(PendingRejoin::formerId)),
          rejoin.get().addresses());
      return true;
    }
    if (network.entrance() instanceof Entrance.Join join) {
      MemberChange.Add self =
          new MemberChange.Add(identity.member(), network.name(), address, join.learner());
      membership.join(
          network.replacesLostMember() ? new MemberChange.AddOrReplace(self) : self,
          MembershipClient.seeds(join.members().values(), address));
      return true;
    }
    return false;
  }

  /// Called instead of [#run] when this member was the only voter, and so had nothing to catch up
  /// with. It may follow another leader later.
  public void startedAsOnlyVoter() {
    hasCaughtUp = true;
  }

  /// Waits until this member has caught up with the leader, and looks for one until the deadline.
  private void awaitLeader(Deadline deadline) throws StorageException {
    while (true) {
      try {
        barrier.await(deadline);
        return;
      } catch (StorageException e) {
        if (deadline.passed() || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  /// Returns whether this member has joined the cluster already. For a voter, the Raft
  /// configuration shows this. A learner is in its own configuration from its first start, so for a
  /// learner the address file shows it.
  private boolean isMember() {
    // The next leader may lack the entry that adds this member.
    if (status.isBeingAdded()) {
      return false;
    }
    return status.isVoter(identity.member())
        || (status.learners().contains(identity.member())
            && addresses.find(identity.member()).isPresent());
  }

  private void catchUp() {
    Set<String> logged = new HashSet<>();
    try {
      while (!hasCaughtUp && !closed.await(RETRY_SECONDS, TimeUnit.SECONDS)) {
        try {
          barrier.await(Deadline.usual());
          hasCaughtUp = true;
          LOG.atInfo().log("caught up with the cluster");
        } catch (StorageException e) {
          String reason = String.valueOf(e.getMessage());
          if (progress.snapshotProgress().isEmpty() && logged.add(reason)) {
            LOG.atInfo()
                .addKeyValue("reason", reason)
                .log(
                    status.leader().isPresent()
                        ? "still catching up with the leader"
                        : "still waiting for a leader");
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns whether this member has caught up with the cluster since its start.
  public boolean hasCaughtUp() {
    return hasCaughtUp;
  }

  /// Adds this member's name and address to the member registry, unless they are there already.
  public void advertise() {
    Thread.ofVirtual().name("raft-advertise").start(this::registerAddress);
  }

  private void registerAddress() {
    RegisteredMember self = new RegisteredMember(network.name(), network.advertisedAddress());
    try {
      // Until then the registry may be outdated, and seem to have an address that it has lost.
      while (!hasCaughtUp) {
        if (closed.await(RETRY_SECONDS, TimeUnit.SECONDS)) {
          return;
        }
      }
      while (!unregistered(self).isEmpty()) {
        unregistered(self).forEach(this::register);
        if (closed.await(RETRY_SECONDS, TimeUnit.SECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// A founder that is lost before it has registered itself could not be listed or removed.
  private Map<String, RegisteredMember> unregistered(RegisteredMember self) {
    Map<String, RegisteredMember> missing =
        Founders.of(network, identity).unregistered(registry.get());
    if (!self.equals(registry.get().members().get(identity.member()))) {
      missing.put(identity.member(), self);
    }
    return missing;
  }

  private void register(String member, RegisteredMember entry) {
    try {
      batcher.propose(id -> new Operation.PutMember(id, member, entry), Deadline.usual()).orThrow();
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("failed to register a member's address; retrying");
    }
  }

  public void close() {
    closed.countDown();
  }
}
