package io.binnacle.backend.raft.peer.log;

import java.time.Duration;
import org.apache.ratis.metrics.impl.DefaultTimekeeperImpl;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;

/// Reads from Ratis' metrics how long it takes to force the log to the disk.
public final class LogSyncLatency {
  private LogSyncLatency() {}

  /// Returns the median duration of the last syncs; zero before the first one.
  public static Duration median(RaftGroupMemberId member) {
    return RaftLogMetricsBase.createRegistry(member)
                .timer(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME)
            instanceof DefaultTimekeeperImpl timer
        ? Duration.ofNanos((long) timer.getTimer().getSnapshot().getMedian())
        : Duration.ZERO;
  }
}
