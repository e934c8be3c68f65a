package io.binnacle.cli.join;

import io.binnacle.apimachinery.storage.DelegatingBackend;
import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The store of a running [SimulatedServer]. Like the real one, it knows neither its revision nor
/// its members between its start and its first quorum.
final class SimulatedStore implements DelegatingBackend, Membership {
  private final SimulatedSite site;
  private final SimulatedServer server;
  private final SimulatedRaft.Replica replica;
  private boolean hasCaughtUp;

  SimulatedStore(SimulatedSite site, SimulatedServer server, SimulatedRaft.Replica replica) {
    this.site = site;
    this.server = server;
    this.replica = replica;
  }

  SimulatedRaft raft() {
    return replica.raft();
  }

  SimulatedRaft.Replica replica() {
    return replica;
  }

  private boolean reaches(String member) {
    return site.running(raft(), member).filter(other -> other.reaches(server)).isPresent();
  }

  boolean hasQuorum() {
    Set<String> voters = raft().voters.keySet();
    boolean hasQuorum =
        !raft().isElecting
            && replica.isVoter()
            && voters.stream().filter(this::reaches).count() > voters.size() / 2;
    if (hasQuorum) {
      hasCaughtUp = true;
      replica.catchUp();
    }
    return hasQuorum;
  }

  /// Has no keys, so `doctor` finds no reports of other servers.
  @Override
  public StorageBackend backend() {
    return site.emptyStore();
  }

  @Override
  public Store store() {
    return new DelegatingStore() {
      @Override
      public Store delegate() {
        return backend().store();
      }

      @Override
      public CommitResult commit(Commit commit) {
        throw new UnsupportedOperationException();
      }

      @Override
      public long revision(Consistency consistency) {
        return hasQuorum() || hasCaughtUp ? replica.applied + raft().revisionBump : 0;
      }
    };
  }

  @Override
  public StorageHealth health() {
    return hasQuorum() ? StorageHealth.serving() : StorageHealth.down("there is no leader");
  }

  @Override
  public Optional<Membership> membership() {
    return Optional.of(this);
  }

  @Override
  public String cluster() {
    return raft().id;
  }

  @Override
  public List<Member> members() {
    if (!hasQuorum() && !hasCaughtUp) {
      return List.of();
    }
    return new TreeMap<>(replica.known)
        .entrySet().stream()
            .map(
                voter ->
                    new Member(
                        voter.getValue().name(),
                        voter.getValue().peerAddress(),
                        Member.Role.FOLLOWER,
                        0,
                        0,
                        reaches(voter.getKey())))
            .toList();
  }

  @Override
  public String self() {
    return server.name;
  }

  @Override
  public Optional<String> leader() {
    return Optional.of(self()).filter(_ -> hasQuorum());
  }

  /// Does nothing if the removal would cost the quorum.
  @Override
  public void remove(String name) {
    raft()
        .idOf(name)
        .filter(
            member -> {
              List<String> rest =
                  raft().voters.keySet().stream().filter(each -> !each.equals(member)).toList();
              return hasQuorum() && rest.stream().filter(this::reaches).count() > rest.size() / 2;
            })
        .ifPresent(raft()::remove);
  }

  @Override
  public void promote(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void moveLeadership(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<Member> joining() {
    return List.of();
  }

  @Override
  public Map<String, StorageProblem> memberProblems() {
    return Map.of();
  }

  @Override
  public void setRelease(Release release) {}

  @Override
  public Map<String, Optional<Release>> releases() {
    return Map.of();
  }
}
