package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.assertRefused;
import static io.binnacle.etcd.server.Requests.bytes;
import static io.binnacle.etcd.server.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.NewerFields;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeasesAndLocksTest {
  private static final String ELECTION = "v3electionpb.Election/";

  private final TestCluster cluster = new TestCluster();
  private TestClient client;

  @BeforeEach
  void start() throws Exception {
    client = cluster.newMember();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private LeaseTimeToLiveResponse timeToLive(long id) {
    return client.call(
        "Lease/LeaseTimeToLive",
        LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true),
        LeaseTimeToLiveResponse.getDefaultInstance());
  }

  @Test
  void aLeaseHasTheChosenIdAndTakesItsKeysAlong() {
    long lease = client.grant(-5, 1000);
    assertRefused(EtcdError.LEASE_EXISTS, () -> client.grant(-5, 10));
    Stream.of("a", "b", "c").forEach(key -> client.put(put(key, "v").setLease(lease)));
    client.put("b", "without");
    client.put(put("c", "still with").setIgnoreLease(true));

    assertThat(client.range(Requests.get("a")).getKvs(0).getLease()).isEqualTo(-5);
    assertThat(timeToLive(lease).getKeysList()).containsExactly(bytes("a"), bytes("c"));
    var watch = client.watch(Requests.watchPrefix(""));
    var keepAlive =
        client.open("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.getDefaultInstance());
    LeaseKeepAliveRequest.Builder renewal = LeaseKeepAliveRequest.newBuilder().setID(lease);

    cluster.advance(Duration.ofMinutes(10));
    assertThat(timeToLive(lease).getTTL()).isBetween(1L, 400L);
    assertThat(keepAlive.send(renewal).next().getTTL()).isEqualTo(1000);
    assertThat(timeToLive(lease).getTTL()).isGreaterThan(400);

    cluster.advance(Duration.ofSeconds(1001));
    assertThat(Requests.events(watch.next())).containsExactly("-a", "-c");
    assertThat(keepAlive.send(renewal).next().getTTL()).isZero();
    assertThat(timeToLive(lease).getTTL()).isEqualTo(-1);
  }

  @Test
  void theLongestLeaseIsGranted() {
    assertThat(timeToLive(client.grant(0, 9_000_000_000L)).getTTL()).isGreaterThan(8_999_999_000L);
    assertRefused(EtcdError.LEASE_TTL_TOO_LARGE, () -> client.grant(0, 9_000_000_001L));
  }

  @Test
  void transactionsCompareLeases() {
    client.put(put("k", "v").setLease(client.grant(7, 1000)));
    Compare.Builder compare =
        Compare.newBuilder().setKey(bytes("k")).setTargetValue(NewerFields.COMPARE_LEASE);

    assertThat(IntStream.of(7, 8))
        .map(
            id ->
                client
                    .transaction(
                        TxnRequest.newBuilder()
                            .addCompare(compare.setUnknownFields(Requests.field(8, id))))
                    .getSucceeded())
        .containsExactly(true, false);
  }

  /// Returns when the call has its key in the queue.
  private TestClient.OpenCall<LockResponse> lock(TestClient member, long lease) {
    var call =
        member
            .open("v3lockpb.Lock/Lock", LockResponse.getDefaultInstance())
            .send(LockRequest.newBuilder().setName(bytes("m")).setLease(member.grant(lease, 1000)))
            .halfClose();
    TestCluster.await(() -> client.list("m/").contains("m/" + lease + "="));
    return call;
  }

  @Test
  void remainingWaitersGetTheLockInOrder() throws Exception {
    TestClient other = cluster.newMember();
    LockResponse first = lock(client, 4).next();
    var givesUp = lock(other, 3);
    var expires = lock(client, 2);
    var last = lock(other, 1);

    givesUp.cancel();
    client.revoke(2);
    TestCluster.await(() -> client.list("m/").equals(List.of("m/1=", "m/4=")));
    UnlockResponse unlocked =
        client.call(
            "v3lockpb.Lock/Unlock",
            UnlockRequest.newBuilder().setKey(first.getKey()),
            UnlockResponse.getDefaultInstance());

    assertThat(last.next().getHeader().getRevision()).isEqualTo(unlocked.getHeader().getRevision());
    assertThatThrownBy(expires::next).hasMessageEndingWith("mutex: session is expired");
  }

  @Test
  void aLockWithoutALeaseLastsAMinute() {
    client.run("v3lockpb.Lock/Lock", LockRequest.newBuilder().setName(bytes("m")));
    long lease = client.range(Requests.prefix("m/")).getKvs(0).getLease();
    assertThat(timeToLive(lease).getGrantedTTL()).isEqualTo(60);
  }

  private TestClient.OpenCall<CampaignResponse> campaign(long lease, String value) {
    return client
        .open(ELECTION + "Campaign", CampaignResponse.getDefaultInstance())
        .send(
            CampaignRequest.newBuilder()
                .setName(bytes("e"))
                .setLease(client.grant(lease, 1000))
                .setValue(bytes(value)))
        .halfClose();
  }

  @Test
  void observersSeeEachLeaderAndEachProclamation() {
    LeaderRequest.Builder election = LeaderRequest.newBuilder().setName(bytes("e"));
    assertThatThrownBy(() -> client.run(ELECTION + "Leader", election))
        .hasMessageEndingWith("election: no leader");
    LeaderKey first = campaign(1, "first").next().getLeader();
    var observer =
        client
            .open(ELECTION + "Observe", LeaderResponse.getDefaultInstance())
            .send(election)
            .halfClose();
    assertThat(Requests.text(observer.next().getKv())).isEqualTo("e/1=first");
    var second = campaign(2, "second");

    ProclaimRequest.Builder proclamation = ProclaimRequest.newBuilder().setLeader(first);
    Stream.of("a", "b")
        .forEach(value -> client.run(ELECTION + "Proclaim", proclamation.setValue(bytes(value))));
    client.run(ELECTION + "Resign", ResignRequest.newBuilder().setLeader(first));

    assertThat(second.next().getLeader().getLease()).isEqualTo(2);
    assertThat(List.of(observer.next(), observer.next(), observer.next()))
        .map(leader -> Requests.text(leader.getKv()))
        .containsExactly("e/1=a", "e/1=b", "e/2=second");
    assertThatThrownBy(() -> client.run(ELECTION + "Proclaim", proclamation))
        .hasMessageEndingWith("election: not leader");
  }
}
