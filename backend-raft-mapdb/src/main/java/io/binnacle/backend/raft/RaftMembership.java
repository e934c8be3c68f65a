package io.binnacle.backend.raft;

import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lists, promotes and removes the members of the cluster, for the storage SPI. Thread-safe.
final class RaftMembership implements Membership {
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);
  private static final long POLL_MILLIS = 20;

  private final RaftBackend backend;

  RaftMembership(RaftBackend backend) {
    this.backend = backend;
  }

  @Override
  public String cluster() {
    return backend.runningMember().map(member -> member.cluster().toString()).orElse("");
  }

  @Override
  public List<Member> members() throws StorageException {
    return backend.member().membership().members();
  }

  @Override
  public List<Member> joining() throws StorageException {
    return backend.member().membership().joining();
  }

  @Override
  public Map<String, StorageProblem> memberProblems() {
    return backend
        .runningMember()
        .map(member -> member.diagnostics().memberProblems())
        .orElse(Map.of());
  }

  @Override
  public void promote(String id) throws StorageException {
    change(new MemberChange.Promote(id));
  }

  @Override
  public void remove(String id) throws StorageException {
    change(new MemberChange.Remove(id));
  }

  @Override
  public void moveLeadership(String id) throws StorageException {
    change(new MemberChange.TransferLeadership(id));
    long deadline = System.nanoTime() + TRANSFER_TIMEOUT.toNanos();
    while (!leader().equals(Optional.of(id))) {
      if (System.nanoTime() > deadline) {
        throw new StorageException(
            StorageException.Code.INDETERMINATE,
            id + " is not the leader yet, but the leadership transfer may still complete");
      }
      StoreErrors.pause(
          POLL_MILLIS, StorageException.Code.INDETERMINATE, "the wait was interrupted");
    }
  }

  private void change(MemberChange change) throws StorageException {
    try {
      backend.member().membership().change(change);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.INDETERMINATE,
          "the membership change may or may not have been applied: " + e.getMessage(),
          e);
    }
  }

  @Override
  public String self() {
    return backend.runningMember().map(RaftMember::name).orElse("");
  }

  @Override
  public Optional<String> leader() {
    return backend.runningMember().flatMap(RaftMember::leader);
  }

  @Override
  public void setRelease(Release release) {
    backend.setRelease(release);
  }

  @Override
  public Map<String, Optional<Release>> releases() {
    return backend.runningMember().map(member -> member.releases().askAll()).orElse(Map.of());
  }
}
