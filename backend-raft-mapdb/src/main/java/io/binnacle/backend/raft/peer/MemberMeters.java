package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.PeerTraffic;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The metrics of a member, with etcd's names and buckets, so that its dashboards and alert rules
/// work. Thread-safe.
public final class MemberMeters {
  /// From 1 ms to 8 s.
  private static final List<Duration> DISK_BUCKETS = doubling(Duration.ofMillis(1), 14);

  /// From 100 µs to 3 s.
  private static final List<Duration> NETWORK_BUCKETS = doubling(Duration.ofNanos(100_000), 16);

  private static final String PEER = "To";

  private final Meters meters;
  private final Meters.Timer logSyncs;
  private final Meters.Timer commits;
  private final Meters.Counter failedProposals;
  private final PeerTraffic traffic = new PeerTraffic();
  private final Map<String, Meters.Timer> roundTrips = new ConcurrentHashMap<>();
  private final Map<String, Meters.Counter> sendFailures = new ConcurrentHashMap<>();

  /// @param meters creates metrics without a prefix
  public MemberMeters(Meters meters) {
    this.meters = meters;
    this.logSyncs = meters.timer("etcd_disk_wal_fsync_duration", DISK_BUCKETS);
    this.commits = meters.timer("etcd_disk_backend_commit_duration", DISK_BUCKETS);
    this.failedProposals = meters.counter("etcd_server_proposals_failed");
  }

  private static List<Duration> doubling(Duration first, int count) {
    return IntStream.range(0, count).mapToObj(i -> first.multipliedBy(1L << i)).toList();
  }

  /// Shows the state of a member's log.
  void register(RaftStatus status, AppliedIndex applied, ProposalBatcher proposals) {
    meters.gauge("etcd_server_proposals_pending", proposals::unapplied);
    meters.counter("etcd_server_proposals_committed", status::commitIndex);
    meters.counter("etcd_server_proposals_applied", applied::get);
    meters.counter("etcd_network_peer_sent_bytes", traffic::sent);
    meters.counter("etcd_network_peer_received_bytes", traffic::received);
  }

  /// Creates further metrics, without a prefix.
  Meters unprefixed() {
    return meters;
  }

  /// Returns the counter of the bytes between the members.
  PeerTraffic traffic() {
    return traffic;
  }

  /// Records that the log was forced to the disk.
  void recordLogSync(Duration duration) {
    logSyncs.record(duration);
  }

  /// Records a commit, from its proposal until this member has applied it.
  public void recordCommit(Duration duration) {
    commits.record(duration);
  }

  /// Counts a write that was not carried out, or whose outcome is unknown.
  public void countFailedProposal() {
    failedProposals.increment();
  }

  /// Records that a member answered a call for which it has nothing to do.
  void recordRoundTrip(String member, Duration duration) {
    roundTrips
        .computeIfAbsent(
            member,
            to -> meters.timer("etcd_network_peer_round_trip_time", NETWORK_BUCKETS, PEER, to))
        .record(duration);
  }

  /// Counts a call that a member did not answer.
  void countSendFailure(String member) {
    sendFailures
        .computeIfAbsent(member, to -> meters.counter("etcd_network_peer_sent_failures", PEER, to))
        .increment();
  }
}
