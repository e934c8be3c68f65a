package io.binnacle.compatibility.cluster;

import io.binnacle.distribution.server.PlantedBug;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Servers that are killed, paused, cut off and damaged while clients write, read and watch.
@Tag(Tier.FULL)
class ClusterFaultIT {
  private static final Duration LONG_RUN = Duration.ofMinutes(15);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("unset");

  @Test
  @Tag(Suite.FAULTS)
  void oneServerStaysConsistentUnderFaults() throws Exception {
    Duration time = TestRun.current().duration(Duration.ofSeconds(5), LONG_RUN);
    try (Cluster cluster = Cluster.ofOne(directory)) {
      new FaultRun(cluster).run(time, 4);
    }
  }

  @Test
  @Tag(Suite.FAULTS)
  void threeServersStayConsistentUnderFaults() throws Exception {
    Duration time = TestRun.current().duration(Duration.ofSeconds(20), LONG_RUN);
    try (Cluster cluster = Cluster.withEtcd(3, directory)) {
      new FaultRun(cluster).run(time, 3);
    }
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.FAULTS)
  void fiveServersStayConsistentUnderFaults() throws Exception {
    Duration time = TestRun.current().duration(LONG_RUN, LONG_RUN);
    try (Cluster cluster = Cluster.withEtcd(5, directory)) {
      new FaultRun(cluster).run(time, 1);
    }
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.FAULTS)
  void serversOnEtcdKeepTheirWord() throws Exception {
    runOn("etcd");
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.FAULTS)
  void serversOnPostgresKeepTheirWord() throws Exception {
    runOn("postgres");
  }

  private void runOn(String store) throws Exception {
    Duration time = TestRun.current().duration(LONG_RUN, LONG_RUN);
    try (Cluster cluster = Cluster.onDatabase(store, 2, directory)) {
      new FaultRun(cluster).run(time, 3);
    }
  }

  /// Votes and leases are checked as the run goes, which ends it; they get the time for each fault
  /// to come once on a busy machine. Events and reads are checked at the end.
  @ParameterizedTest
  @CsvSource({
    "LOST_WATCH_EVENT, PT1M, saw different changes",
    "STALE_READ, PT3M, no order explains what was seen",
    "FORGOTTEN_VOTE, PT10M, forgot its vote",
    "EARLY_LEASE_END, PT10M, after its last renewal"
  })
  @Tag(Tier.LONG)
  @Tag(Suite.PLANTED_BUGS)
  void aPlantedBugIsFound(PlantedBug bug, Duration time, String complaint) throws Exception {
    bug.assertFoundBy(
        directory,
        () -> {
          try (Cluster cluster = Cluster.withEtcd(3, directory)) {
            new FaultRun(cluster).run(time, 3);
          }
        },
        complaint);
  }
}
