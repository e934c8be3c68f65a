package io.binnacle.compatibility.cluster;

import io.binnacle.distribution.server.PlantedBug;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Servers that are killed, paused and cut off at random while clients write, read and watch.
///
/// `-Dbinnacle.faults.seconds=3600` is the long form, for each number of nodes;
/// `-Dbinnacle.faults.seed=N` does the same harm again.
class ClusterFaultIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("unset");

  @Test
  void aNodeAloneKeepsItsWord() throws Exception {
    Duration time = Duration.ofSeconds(Long.getLong("binnacle.faults.seconds", 5));
    try (Cluster cluster = Cluster.ofOne(directory)) {
      new FaultRun(cluster).run(time, 4);
    }
  }

  @Test
  void threeNodesKeepTheirWord() throws Exception {
    Duration time = Duration.ofSeconds(Long.getLong("binnacle.faults.seconds", 20));
    try (Cluster cluster = Cluster.withEtcd(3, directory)) {
      new FaultRun(cluster).run(time, 3);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "binnacle.faults.seconds", matches = ".+")
  void fiveNodesKeepTheirWord() throws Exception {
    Duration time = Duration.ofSeconds(Long.getLong("binnacle.faults.seconds", 1));
    try (Cluster cluster = Cluster.withEtcd(5, directory)) {
      new FaultRun(cluster).run(time, 1);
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
  @EnabledIfSystemProperty(named = PlantedBug.ASKED, matches = "true")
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
