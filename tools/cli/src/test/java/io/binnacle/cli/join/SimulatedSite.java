package io.binnacle.cli.join;

import io.binnacle.cluster.join.ListedServer;
import io.binnacle.spi.storage.StorageBackend;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/// Machines, their network, their clock, and a client that writes to every ready server.
final class SimulatedSite {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  final List<SimulatedServer> servers = new ArrayList<>();
  final List<SimulatedRaft> clusters = new ArrayList<>();
  final FormationRules rules = new FormationRules(this);
  final Random random;

  /// Whether a server can see that its volume is not mounted.
  final boolean showsMounts;

  /// What has happened, for the report of a failure.
  final List<String> history = new ArrayList<>();

  private final StorageBackend emptyStore;
  private long now;

  record Backup(SimulatedRaft source, List<String> writes, Map<String, String> keys) {
    long revision() {
      return writes.size() + source.revisionBump;
    }
  }

  /// @param emptyStore started
  SimulatedSite(long seed, StorageBackend emptyStore) {
    // Close seeds begin with similar numbers.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.showsMounts = random.nextBoolean();
    this.emptyStore = emptyStore;
  }

  StorageBackend emptyStore() {
    return emptyStore;
  }

  /// In seconds.
  long now() {
    return now;
  }

  long nanoTime() {
    return Duration.ofSeconds(now).toNanos();
  }

  Clock clock() {
    return ((InstantSource) () -> START.plusSeconds(now)).withZone(ZoneOffset.UTC);
  }

  void note(String event) {
    history.add(now + " s: " + event);
  }

  String newId() {
    return "cluster-" + clusters.size();
  }

  SimulatedServer newServer(String name, boolean isForeign) {
    servers.add(new SimulatedServer(this, name, "host" + servers.size(), isForeign));
    return servers.getLast();
  }

  /// Returns the servers that are meant for the first cluster.
  List<SimulatedServer> own() {
    return servers.stream().filter(server -> !server.isForeign && !server.isRetired).toList();
  }

  static List<ListedServer> listOf(Collection<SimulatedServer> servers) {
    return servers.stream()
        .map(SimulatedServer::item)
        .sorted(Comparator.comparing(ListedServer::name))
        .toList();
  }

  Optional<SimulatedServer> at(ListedServer item) {
    return servers.stream().filter(server -> server.item().api().equals(item.api())).findAny();
  }

  Optional<SimulatedRaft> cluster(String id) {
    return clusters.stream().filter(cluster -> cluster.id.equals(id)).findAny();
  }

  Optional<SimulatedServer> running(SimulatedRaft raft, String member) {
    return servers.stream()
        .filter(
            server ->
                server
                    .store()
                    .filter(
                        store -> store.raft().equals(raft) && store.replica().member.equals(member))
                    .isPresent())
        .findAny();
  }

  SimulatedRaft found(SimulatedServer founder, String id) {
    note(founder + " creates a cluster");
    rules.checkFounding(founder);
    return add(new SimulatedRaft(id, Optional.empty(), List.of(), 0));
  }

  SimulatedRaft add(SimulatedRaft cluster) {
    clusters.add(cluster);
    return cluster;
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void pass(int seconds) throws Exception {
    for (int i = 0; i < seconds; i++) {
      now++;
      List<SimulatedServer> order = new ArrayList<>(servers);
      Collections.shuffle(order, random);
      for (SimulatedServer server : order) {
        server.tick();
      }
      rules.checkReadyServers();
      SimulatedServer server = any(servers);
      // Long waits add few writes, so that the first cluster is always the one to keep.
      if (i < 10 && server.isReady()) {
        SimulatedRaft raft = server.raft().orElseThrow();
        raft.writes.add("write at " + now + " s");
        servers.forEach(each -> each.store().ifPresent(SimulatedStore::hasQuorum));
      }
    }
  }
}
