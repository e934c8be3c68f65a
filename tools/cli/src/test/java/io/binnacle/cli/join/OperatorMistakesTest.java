package io.binnacle.cli.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.mvcc.memory.MemoryBackend;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Searches for a series of [OperatorMistake]s that breaks one of the [FormationRules], loses a
/// write that a majority of the disks has, or leaves servers that `doctor` cannot make one cluster
/// again.
class OperatorMistakesTest {
  private static final int MAX_MISTAKES = 12;

  @Test
  void aSampleOfSeedsEndsInOneHealthyCluster() throws Exception {
    search(TestRun.current().seed(OperatorMistakesTest.class, 1), 5);
  }

  @Test
  @Tag(Tier.FULL)
  @Tag(Suite.OPERATIONS)
  void noSeriesOfMistakesSplitsTheClusterOrLosesAWrite() throws Exception {
    search(
        TestRun.current().seed(OperatorMistakesTest.class, 1000),
        TestRun.current().count(60, 3000));
  }

  private static void search(long first, int seeds) throws Exception {
    for (long seed = first; seed < first + seeds; seed++) {
      assertThat(failure(seed)).as("-Dseed=" + seed).isEmpty();
    }
  }

  /// Returns the broken rule, and what has led to it.
  static Optional<String> failure(long seed) throws Exception {
    MemoryBackend emptyStore = new MemoryBackend(System::nanoTime, Duration.ZERO);
    emptyStore.start();
    SimulatedSite site = new SimulatedSite(seed, emptyStore);
    try {
      run(site);
      return Optional.empty();
    } catch (AssertionError broken) {
      return Optional.of(broken.getMessage() + "\n" + String.join("\n", site.history));
    } finally {
      emptyStore.close();
    }
  }

  private static void run(SimulatedSite site) throws Exception {
    List<SimulatedServer> first =
        Stream.of("a", "b", "c").map(name -> site.newServer(name, /* isForeign= */ false)).toList();
    boolean growsFromOne = site.random.nextBoolean();
    for (SimulatedServer server : first) {
      boolean isAlone = growsFromOne && server.name.equals("a");
      server.list = SimulatedSite.listOf(isAlone ? List.of(server) : first);
      server.restart();
    }
    site.pass(20);
    FormationRules.require(
        first.stream().allMatch(SimulatedServer::isReady), "no formation", first);
    SimulatedRaft original = site.clusters.getFirst();
    SimulatedSite.Backup backup = first.getFirst().backUp();

    for (int left = 1 + site.random.nextInt(MAX_MISTAKES); left > 0; left--) {
      site.any(List.of(OperatorMistake.values())).commit(site, backup);
      site.pass(site.random.nextInt(25));
    }
    boolean hasMajority = intactVoters(site, original) > original.voters.size() / 2;
    List<String> acknowledged = List.copyOf(original.writes);
    new SimulatedOperator(site).repair();

    for (SimulatedServer server : site.own()) {
      // A server that lists no other, and that no other lists, is a cluster of its own.
      FormationRules.require(
          server.isReady()
              && site.own().stream()
                  .filter(other -> server.list.contains(other.item()))
                  .allMatch(other -> other.raft().equals(server.raft())),
          "unnoticed split",
          server);
    }
    FormationRules.require(
        !hasMajority
            || site.own().stream()
                .anyMatch(server -> server.raft().orElseThrow().writes.containsAll(acknowledged)),
        "lost write",
        acknowledged.size() + " were acknowledged");
  }

  private static long intactVoters(SimulatedSite site, SimulatedRaft raft) {
    return site.own().stream()
        .flatMap(server -> Stream.of(server.volume, server.root))
        .flatMap(disk -> disk.replica.stream())
        .filter(replica -> replica.raft().equals(raft) && replica.isVoter())
        .count();
  }
}
