package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.assertRefused;
import static io.binnacle.etcd.server.Requests.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Clients of the protocol beside the objects of an API server.
class SharedStoreTest {
  private static final Bytes SECRET = Bytes.utf8("/registry/secrets/default/a");

  private final TestCluster cluster = new TestCluster();
  private EtcdServer server;
  private TestClient stranger;

  @BeforeEach
  void start() throws Exception {
    cluster.objects =
        Optional.of(
            stored ->
                new Entry(
                    stored.key(),
                    Bytes.utf8("decoded " + stored.value().utf8()),
                    stored.createRevision(),
                    stored.modRevision(),
                    stored.version(),
                    stored.leaseId()));
    server = cluster.startServer(cluster.store());
    stranger = cluster.connect(server, TestCluster.ROOT);
    cluster.store().commit(Commit.create(SECRET, Bytes.utf8("secret")));
    stranger.transaction(Requests.all(Requests.put("/a", "1"), Requests.put("/z", "2")));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private TestClient clientOf(String organization) {
    return cluster.connect(server, TestCluster.CERTIFICATES.tls("O=" + organization + ",CN=root"));
  }

  @Test
  void theCertificateDeterminesAccessToObjects() {
    assertThat(stranger.list("")).containsExactly("/a=1", "/z=2");
    assertRefused(EtcdError.PERMISSION_DENIED, () -> stranger.list("/registry/"));
    assertRefused(EtcdError.PERMISSION_DENIED, () -> stranger.range(get(SECRET.utf8())));

    TestClient operator = clientOf(ObjectAccess.STORED_ORGANIZATION);
    assertThat(operator.list("")).containsExactly("/a=1", SECRET.utf8() + "=secret", "/z=2");
    RangeResponse firstTwo = operator.range(Requests.prefix("/").setLimit(2));
    assertThat(List.of(firstTwo.getKvsCount(), firstTwo.getCount(), firstTwo.getMore()))
        .containsExactly(2, 3L, true);
    assertThat(clientOf(ObjectAccess.DECODED_ORGANIZATION).list("/registry/"))
        .containsExactly(SECRET.utf8() + "=decoded secret");
  }

  @Test
  void watchesSeeWhatRangesSee() {
    WatchCreateRequest.Builder fromTheStart = Requests.watchPrefix("").setStartRevision(1);
    assertThat(Requests.events(stranger.watch(fromTheStart).next()))
        .containsExactly("/a=1", "/z=2");
    assertThat(
            Requests.events(clientOf(ObjectAccess.DECODED_ORGANIZATION).watch(fromTheStart).next()))
        .startsWith(SECRET.utf8() + "=decoded secret");
  }

  @Test
  void objectsAreNeverWritten() throws Exception {
    TestClient operator = clientOf(ObjectAccess.DECODED_ORGANIZATION);
    IntStream.range(0, 3).forEach(i -> operator.transaction(Requests.hundredPuts("/b" + i)));

    assertRefused(EtcdError.PERMISSION_DENIED, () -> operator.put(SECRET.utf8(), "mine"));
    assertRefused(EtcdError.PERMISSION_DENIED, () -> operator.deletePrefix("/registry/"));
    assertThat(operator.deletePrefix("").getDeleted()).isEqualTo(302);
    assertThat(operator.list("")).containsExactly(SECRET.utf8() + "=decoded secret");
  }

  @Test
  void aCompactionLeavesTheHistoryOfObjects() throws Exception {
    long revision = stranger.put("/a", "3");
    stranger.compact(revision);

    assertRefused(EtcdError.COMPACTED, () -> stranger.range(get("/a").setRevision(revision - 1)));
    assertThat(
            stranger
                .watch(Requests.watchPrefix("/a").setStartRevision(revision - 1))
                .next()
                .getCompactRevision())
        .isEqualTo(revision);
    assertThat(cluster.store().maintenance().compactedRevision()).isZero();
  }

  @Test
  void theLeasesOfTheApiServerAreOutOfReach() throws Exception {
    long lease = cluster.store().leases().grant(Duration.ofHours(1)).id();

    assertRefused(EtcdError.LEASE_NOT_FOUND, () -> stranger.revoke(lease));
    assertRefused(
        EtcdError.LEASE_NOT_FOUND, () -> stranger.put(Requests.put("/a", "").setLease(lease)));
    stranger.revoke(stranger.grant(lease, 60));
    assertThat(cluster.store().leases().list()).extracting(Lease::id).containsExactly(lease);
  }

  @Test
  void maintenanceRequiresAccessToObjects() {
    for (String method :
        List.of("Maintenance/Defragment", "Maintenance/MoveLeader", "Cluster/MemberRemove")) {
      assertRefused(EtcdError.PERMISSION_DENIED, () -> stranger.run(method, Empty.newBuilder()));
    }
    clientOf(ObjectAccess.STORED_ORGANIZATION).run("Maintenance/Defragment", Empty.newBuilder());
  }
}
