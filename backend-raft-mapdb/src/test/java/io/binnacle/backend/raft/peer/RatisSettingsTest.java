package io.binnacle.backend.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.TestMembers;
import io.binnacle.backend.raft.peer.log.LogLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatisSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "900, 1500, 300, 2000, 30000",
    "300, 500, 100, 666, 30000",
    "30000, 50000, 10000, 66666, 150000"
  })
  void timeoutsFollowTheElectionTimeout(
      long timeout, long max, long first, long stepDown, long staging) {
    RaftProperties properties =
        RatisSettings.of(
            Path.of("unused"),
            TestMembers.settings(LogLimits.DEFAULT, Duration.ofMillis(timeout)),
            false);
    assertThat(
            List.of(
                RaftServerConfigKeys.Rpc.timeoutMax(properties),
                RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(properties),
                RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(properties),
                RaftServerConfigKeys.stagingTimeout(properties)))
        .map(duration -> duration.toLong(TimeUnit.MILLISECONDS))
        .containsExactly(max, first, stepDown, staging);
  }
}
