package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.peer.apply.DiskSpaceGuard;
import io.binnacle.backend.raft.peer.health.ReceivedReports;
import io.binnacle.backend.raft.peer.health.StuckFollowerDetector;
import io.binnacle.backend.raft.peer.ratis.LogSyncReporter;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.spi.storage.StorageProblem;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a member reports about itself and the others, for health checks and `doctor`. Thread-safe.
public final class MemberDiagnostics {
  private final RaftCore core;
  private final Replication replication;
  private final Participation participation;
  private final ReceivedReports reports;
  private final MemberHealth health;
  private final CorruptionChecker corruptionChecker;

  MemberDiagnostics(
      RaftCore core,
      MemberSettings settings,
      ReadBarrier barrier,
      Replication replication,
      Participation participation,
      DiskSpaceGuard space) {
    this.core = core;
    this.replication = replication;
    this.participation = participation;
    reports = space.reports();
    health =
        new MemberHealth(
            core.name(),
            core.files().directory(),
            core.failure(),
            core.status(),
            core.files().startup().rejoin(),
            participation::hasCaughtUp,
            replication.catchUp(),
            new StuckFollowerDetector(core.applied()::get, settings.slowdown()),
            space);
    corruptionChecker =
        new CorruptionChecker(
            settings.hashInterval(),
            core.machine()::store,
            barrier,
            core.status(),
            core.connections(),
            core.members()::name);
  }

  /// Returns whether this member is the leader or has caught up with the cluster since its start.
  public boolean hasCaughtUp() {
    return participation.hasCaughtUp();
  }

  /// Describes the leader's snapshot that this member is receiving or loading, if there is one.
  public Optional<String> snapshotProgress() {
    return replication.catchUp().snapshotProgress();
  }

  /// Returns how long this member has been behind the log entries that it knows to be committed.
  public Duration lag() {
    return replication.lag().get();
  }

  /// Returns the difference between the members' data that this member has found.
  public Optional<StorageProblem> corruption() {
    return corruptionChecker.alarm();
  }

  /// Returns why this member is out of its cluster although it runs.
  public Optional<String> whyNotFollowing() {
    return health.rejoining().or(health::stuck).map(StorageProblem::message);
  }

  /// Returns why members cannot take part in the cluster, by their names.
  public Map<String, StorageProblem> memberProblems() {
    Map<String, Boolean> isConnected = new HashMap<>();
    for (String id : core.members().addresses().keySet()) {
      isConnected.merge(
          core.members().name(id), core.connections().isConnected(id), Boolean::logicalOr);
    }
    Map<String, StorageProblem> problems = new TreeMap<>(reports.problems(isConnected));
    health.problem().ifPresent(problem -> problems.put(core.name(), problem));
    return problems;
  }

  /// Returns the reason if this member has failed and no longer serves requests.
  public Optional<String> failure() {
    return core.failure().reason();
  }

  /// Returns the median duration of the last syncs of the log to the disk; zero before the first
  /// one.
  public Duration syncLatency() {
    return LogSyncReporter.median(core.division().getMemberId());
  }

  ReceivedReports reports() {
    return reports;
  }

  MemberHealth health() {
    return health;
  }

  CorruptionChecker corruptionChecker() {
    return corruptionChecker;
  }
}
