package io.binnacle.cluster.maintenance;

import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers leadership before a leader stops. The others would otherwise hold an election, which
/// on busy machines can take longer than a write waits for a leader. Thread-safe.
public final class LeadershipTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  private final Membership membership;
  private final Duration timeout;

  /// @param timeout limits the wait, since a transfer waits for any other membership change
  public LeadershipTransfer(Membership membership, Duration timeout) {
    this.membership = membership;
    this.timeout = timeout;
  }

  /// Does nothing unless this member leads, and the others have a quorum without it. A failure is
  /// only logged.
  public void run() throws InterruptedException {
    if (!membership.leader().equals(Optional.of(membership.self()))) {
      return;
    }
    Thread transfer = Thread.ofVirtual().name("leadership-transfer").start(this::transfer);
    try {
      boolean _ = transfer.join(timeout);
    } finally {
      transfer.interrupt();
    }
  }

  private void transfer() {
    try {
      Optional<String> successor = successor(membership.members());
      if (successor.isPresent()) {
        membership.moveLeadership(successor.get());
        LOG.atInfo()
            .addKeyValue("leader", successor.get())
            .log("transferred Raft leadership before shutting down");
      }
    } catch (StorageException e) {
      LOG.atInfo()
          .addKeyValue("reason", e.getMessage())
          .log("cannot transfer Raft leadership before shutting down; the others elect a leader");
    }
  }

  private Optional<String> successor(List<Member> members) {
    List<Member> voters =
        members.stream().filter(member -> member.role() != Member.Role.LEARNER).toList();
    List<Member> remaining =
        voters.stream()
            .filter(voter -> voter.reachable() && !voter.id().equals(membership.self()))
            .toList();
    return remaining.size() > voters.size() / 2
        ? remaining.stream().min(Comparator.comparingLong(Member::lag)).map(Member::id)
        : Optional.empty();
  }
}
