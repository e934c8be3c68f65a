package io.binnacle.backend.raft.peer.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/// Reads the leader, the voters, the learners and the indices of the log from Ratis, as this member
/// knows them. Thread-safe.
public final class RaftStatus {
  /// The leader that Ratis is given for a moment, to end an election. No member has this id.
  public static final String NOBODY = "nobody";

  private final RaftServer.Division division;

  public RaftStatus(RaftServer.Division division) {
    this.division = division;
  }

  /// Returns this member's id.
  public String self() {
    return division.getId().toString();
  }

  /// Returns whether the Ratis server still runs.
  public boolean isRunning() {
    return division.getInfo().isAlive();
  }

  /// Returns whether the Ratis server has opened its log and has a role.
  public boolean hasStarted() {
    LifeCycle.State state = division.getInfo().getLifeCycleState();
    return state != LifeCycle.State.NEW && state != LifeCycle.State.STARTING;
  }

  /// Returns whether the Ratis server has begun to close, but still has its files.
  public boolean isClosing() {
    return division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING;
  }

  /// Returns whether this member leads, and has applied everything that earlier leaders committed.
  /// It may not know yet that it was deposed.
  public boolean isLeader() {
    return division.getInfo().isLeaderReady();
  }

  /// Returns the leader's id.
  public Optional<String> leader() {
    if (division.getInfo().isLeader()) {
      return Optional.of(self());
    }
    if (division.getInfo().isCandidate()) {
      // While its elections are paused, Ratis keeps the id of the leader that has fallen silent.
      return Optional.empty();
    }
    return Optional.ofNullable(division.getInfo().getLeaderId())
        .map(RaftPeerId::toString)
        .filter(leader -> !leader.equals(NOBODY));
  }

  /// Returns the leader's id when it is another member.
  public Optional<String> otherLeader() {
    return leader().filter(leader -> !leader.equals(self()));
  }

  /// Returns the longest time that a follower waits for the leader before it asks for votes.
  public Duration maxElectionTimeout() {
    return Duration.ofMillis(division.properties().maxRpcTimeoutMs());
  }

  /// Returns for how long a follower has not responded to this leader; zero if that is unknown.
  public Duration silence(String follower) {
    return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
        .filter(info -> info.getId().getId().toStringUtf8().equals(follower))
        .map(info -> Duration.ofMillis(info.getLastRpcElapsedTimeMs()))
        .findFirst()
        .orElse(Duration.ZERO);
  }

  public long term() {
    return division.getInfo().getCurrentTerm();
  }

  public long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /// Returns the index of the log's last entry, which may not be on the disk yet; -1 without one.
  public long lastLogIndex() {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return last == null ? -1 : last.getIndex();
  }

  /// Returns the index of the last entry on this member's own disk.
  public long flushIndex() {
    return division.getRaftLog().getFlushIndex();
  }

  /// Returns the index of the last entry that this member's log or snapshot has on the disk.
  public long lastDurableIndex() {
    return Math.max(flushIndex(), commitIndex());
  }

  /// Returns the highest commit index of each member that this one has heard of since its start.
  /// The leader passes them on to the followers.
  public Map<String, Long> commitIndexes() {
    return division.getCommitInfos().stream()
        .collect(
            Collectors.toMap(
                info -> info.getServer().getId().toStringUtf8(),
                CommitInfoProto::getCommitIndex,
                Math::max));
  }

  /// Returns the ids of the voters. While the voters change, these are the new ones.
  public List<String> voters() {
    return voterGroups().getFirst();
  }

  /// Returns the groups of voters of which each must agree: usually one group, but two while the
  /// voters change (joint consensus). The new voters are the first group.
  public List<List<String>> voterGroups() {
    RaftConfiguration configuration = division.getRaftConf();
    List<List<String>> groups = new ArrayList<>();
    groups.add(ids(configuration.getCurrentPeers()));
    Collection<RaftPeer> previousPeers = configuration.getPreviousPeers();
    if (!previousPeers.isEmpty()) {
      groups.add(ids(previousPeers));
    }
    return groups;
  }

  /// Returns the ids of the learners.
  public List<String> learners() {
    return ids(division.getRaftConf().getAllPeers(RaftPeerRole.LISTENER));
  }

  public boolean isVoter(String member) {
    return voters().contains(member);
  }

  /// Returns whether a member is a voter or a learner.
  public boolean isConfigured(String member) {
    return isVoter(member) || learners().contains(member);
  }

  /// Returns whether the members are changing, and this one was not among them before.
  public boolean isBeingAdded() {
    RaftConfiguration configuration = division.getRaftConf();
    return !configuration.getPreviousPeers().isEmpty()
        && Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
            .noneMatch(role -> ids(configuration.getPreviousPeers(role)).contains(self()));
  }

  /// Returns whether this member is the only voter.
  public boolean isOnlyVoter() {
    RaftConfiguration configuration = division.getRaftConf();
    return configuration.getCurrentPeers().size() == 1
        && configuration.getPreviousPeers().isEmpty()
        && configuration.getPeer(division.getId()) != null;
  }

  /// Returns the ids of all members but this one.
  public List<String> others() {
    return Stream.concat(voterGroups().stream().flatMap(List::stream), learners().stream())
        .distinct()
        .filter(id -> !id.equals(self()))
        .toList();
  }

  private static List<String> ids(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).toList();
  }
}
