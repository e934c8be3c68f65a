package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guarantees of a store's watches, through etcd's protocol, while servers are killed and
/// frozen. The clients and the checks are in `go/etcd/guarantees`.
@Tag(Tier.LONG)
@Tag(Suite.FAULTS)
class EtcdWatchIT {
  private static final int CHECKS = 13;
  private static final Duration LONG_RUN = Duration.ofMinutes(10);

  private enum Fault {
    KILL_LEADER,
    KILL_FOLLOWER,
    KILL_ALL,
    FREEZE_LEADER,
    FREEZE_FOLLOWER
  }

  @TempDir Path folder;

  private final long seed = TestRun.current().seed(EtcdWatchIT.class);
  private final Random random = new Random(seed);

  @Test
  void watchesKeepTheirGuarantees() throws Exception {
    List<String> command = new ArrayList<>(List.of(GoProgram.GUARANTEES.path().toString()));
    try (StoreCluster cluster = StoreCluster.ready(folder)) {
      command.add(Long.toString(seed));
      command.add(cluster.endpoints().getFirst().pki().toString());
      cluster.endpoints().forEach(endpoint -> command.add(endpoint.hostAndPort()));
      try (Background clients = Background.start(command, folder, Map.of())) {
        harm(cluster, TestRun.current().duration(LONG_RUN, LONG_RUN));
        int status = clients.awaitEnd();
        IO.println(clients.printed());
        assertThat(clients.printed().lines())
            .as("seed %d: %s", seed, clients.printed())
            .filteredOn(line -> line.startsWith("PASS "))
            .hasSize(CHECKS);
        assertThat(status).isZero();
      }
    }
  }

  /// Each fault comes once before one comes again.
  private void harm(StoreCluster cluster, Duration duration) throws Exception {
    long deadline = System.nanoTime() + duration.toNanos();
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    do {
      Collections.shuffle(faults, random);
      for (Fault fault : faults) {
        letClientsWork();
        inflict(fault, cluster);
      }
    } while (System.nanoTime() - deadline < 0);
    letClientsWork();
  }

  private void inflict(Fault fault, StoreCluster cluster) throws Exception {
    EtcdEndpointServer leader = cluster.leader();
    List<EtcdEndpointServer> followers = new ArrayList<>(cluster.servers());
    followers.remove(leader);
    EtcdEndpointServer follower = followers.get(random.nextInt(followers.size()));
    switch (fault) {
      case KILL_LEADER -> kill(List.of(leader));
      case KILL_FOLLOWER -> kill(List.of(follower));
      case KILL_ALL -> kill(cluster.servers());
      case FREEZE_LEADER -> freeze(leader);
      case FREEZE_FOLLOWER -> freeze(follower);
    }
  }

  private void kill(List<EtcdEndpointServer> servers) throws Exception {
    servers.forEach(EtcdEndpointServer::kill);
    letClientsWork();
    EtcdEndpointServer.revive(servers);
  }

  private void freeze(EtcdEndpointServer server) throws Exception {
    server.process().signal("STOP");
    letClientsWork();
    server.process().signal("CONT");
  }

  /// Sometimes longer than an election takes, sometimes shorter.
  private void letClientsWork() throws InterruptedException {
    Thread.sleep(random.nextLong(1_000, 6_000));
  }
}
