package io.binnacle.backend.raft.peer.ratis;

import java.time.Duration;
import java.util.function.Consumer;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.impl.DefaultTimekeeperImpl;
import org.apache.ratis.metrics.impl.RatisMetricRegistryImpl;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.metrics.RaftLogMetricsBase;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.ExponentiallyDecayingReservoir;
import org.apache.ratis.thirdparty.com.codahale.metrics.MetricRegistry;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;

/// Reports each time that Ratis forces the log to the disk. Ratis itself keeps only a sample of the
/// durations.
public final class LogSyncReporter {
  static {
    // Without any reporter, Ratis starts the JVM's MBean server and registers each metric there.
    MetricRegistries.global().addReporterRegistration(_ -> {}, _ -> {});
  }

  private LogSyncReporter() {}

  /// To be called before the member's log is opened, which then finds this timer.
  public static void install(RaftGroupMemberId member, Consumer<Duration> listener) {
    RatisMetricRegistry registry = RaftLogMetricsBase.createRegistry(member);
    if (registry instanceof RatisMetricRegistryImpl ratis) {
      String name = SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME;
      MetricRegistryInfo info = ratis.getMetricRegistryInfo();
      String fullName =
          MetricRegistry.name(
              info.getApplicationName(), info.getMetricsComponentName(), info.getPrefix(), name);
      Timer timer = new Timer(new ReportingReservoir(listener));
      // An earlier start in this process may have left its timer, or create one until it has ended.
      do {
        ratis.remove(name);
      } while (!timer.equals(ratis.getDropWizardMetricRegistry().timer(fullName, () -> timer)));
    }
  }

  /// Returns the median duration of the last syncs; zero before the first one.
  public static Duration median(RaftGroupMemberId member) {
    return RaftLogMetricsBase.createRegistry(member)
                .timer(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME)
            instanceof DefaultTimekeeperImpl timer
        ? Duration.ofNanos((long) timer.getTimer().getSnapshot().getMedian())
        : Duration.ZERO;
  }

  private static final class ReportingReservoir extends ExponentiallyDecayingReservoir {
    private final Consumer<Duration> listener;

    ReportingReservoir(Consumer<Duration> listener) {
      this.listener = listener;
    }

    @Override
    public void update(long nanos) {
      super.update(nanos);
      listener.accept(Duration.ofNanos(nanos));
    }
  }
}
