package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// etcdctl and etcdutl. The commands and what they print are in the resources' folder `etcdctl`.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class EtcdctlIT {
  /// Leases are listed before locks and elections leave theirs behind.
  private static final List<String> AS_ETCD =
      List.of(
          "keys.txt",
          "txn.txt",
          "watch.txt",
          "lease.txt",
          "concurrency.txt",
          "maintenance.txt",
          "auth.txt");

  @TempDir Path folder;

  @BeforeAll
  static void build() throws Exception {
    GoProgram.ETCDCTL.path();
  }

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void aStoreOnlyServerRespondsLikeEtcd(Arrangement arrangement) throws Exception {
    String store = "--store=" + arrangement.store();
    try (EtcdEndpointServer server =
        EtcdEndpointServer.alone(folder, store, "--store-only", "--etcd-quota=100000")) {
      expectAsEtcd(server.endpoint());
      transcript(server.endpoint()).expect("binnacle/store-only.txt");
      transcript(server.endpoint()).with("large", "x".repeat(60_000)).expect("binnacle/quota.txt");
    }
  }

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void aStoreWithObjectsRespondsLikeEtcd(Arrangement arrangement) throws Exception {
    try (EtcdEndpointServer server =
        EtcdEndpointServer.alone(folder, "--store=" + arrangement.store())) {
      expectAsEtcd(server.endpoint());
      for (String objects : List.of("none", "decoded")) {
        server.run("certs", "etcd-client", objects, "--out-dir", ".", "--objects", objects);
      }
      transcript(server.endpoint()).expect("binnacle/objects.txt");
    }
  }

  @Test
  @Tag(Suite.RECORD_ETCDCTL)
  void etcdPrintsTheSame() throws Exception {
    try (EtcdEndpointServer server = EtcdEndpointServer.alone(folder, "--store-only");
        RealEtcd etcd = RealEtcd.ready(folder, server.endpoint().pki())) {
      if (TestRun.current().isSuite(Suite.RECORD_ETCDCTL)) {
        record(etcd.endpoint());
      } else {
        expectAsEtcd(etcd.endpoint());
      }
    }
  }

  @Test
  void etcdGoesOnFromASnapshot() throws Exception {
    try (EtcdEndpointServer server = EtcdEndpointServer.alone(folder, "--store-only")) {
      Transcript transcript = transcript(server.endpoint());
      transcript.expect("binnacle/snapshot.txt");
      try (RealEtcd etcd = RealEtcd.ready(folder, server.endpoint().pki())) {
        transcript.at(new Etcdctl(etcd.endpoint(), folder)).expect("binnacle/restored.txt");
      }
    }
  }

  @Test
  void threeServersRespondLikeEtcd() throws Exception {
    try (StoreCluster cluster = StoreCluster.ready(folder)) {
      EtcdEndpoint leader = cluster.leader().endpoint();
      List<EtcdEndpoint> followers =
          cluster.endpoints().stream().filter(endpoint -> !endpoint.equals(leader)).toList();
      for (String name : AS_ETCD) {
        if (!name.equals("maintenance.txt")) {
          transcript(followers.getFirst()).expect(name);
        }
      }
      transcript(followers.getFirst())
          .with("leader", leader.url())
          .with("other", followers.getLast().url())
          .expect("binnacle/cluster.txt");
    }
  }

  /// Only that the load is carried: whether it is fast enough for etcdctl depends on the machine.
  @Test
  void theLoadOfCheckPerfMeetsNoError() throws Exception {
    try (EtcdEndpointServer server = EtcdEndpointServer.alone(folder, "--store-only")) {
      Etcdctl etcdctl = new Etcdctl(server.endpoint(), folder);
      assertThat(etcdctl.run("check", "perf", "--auto-compact", "--auto-defrag"))
          .contains("Throughput", "Compacted with revision", "Defragmented")
          .doesNotContain("too many errors");
      assertThat(etcdctl.run("get", "", "--prefix")).isEmpty();
    }
  }

  private void expectAsEtcd(EtcdEndpoint endpoint) {
    assertAll(AS_ETCD.stream().<Executable>map(name -> () -> transcript(endpoint).expect(name)));
  }

  private void record(EtcdEndpoint endpoint) throws Exception {
    Path files = ModulePaths.RESOURCES.resolve("etcdctl");
    for (String name : AS_ETCD) {
      Path file = files.resolve(name);
      Files.writeString(file, transcript(endpoint).play(Files.readString(file)));
    }
  }

  private Transcript transcript(EtcdEndpoint endpoint) {
    return new Transcript(new Etcdctl(endpoint, folder));
  }
}
