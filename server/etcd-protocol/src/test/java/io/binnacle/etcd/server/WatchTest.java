package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.events;
import static io.binnacle.etcd.server.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.etcd.message.EtcdError;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.tck.storage.ForwardingBackend;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class WatchTest {
  private static final WatchRequest.Builder PROGRESS =
      WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance());

  private final TestCluster cluster = new TestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static WatchRequest.Builder create(WatchCreateRequest.Builder request) {
    return WatchRequest.newBuilder().setCreateRequest(request);
  }

  /// Asks for progress, and returns `ID:EVENT` for what comes before it.
  private static List<String> eventsUntilProgress(
      TestClient.OpenCall<WatchResponse> stream, long revision) {
    List<String> seen = new ArrayList<>();
    WatchResponse response = stream.send(PROGRESS).next();
    for (; response.getWatchId() != -1; response = stream.next()) {
      long id = response.getWatchId();
      events(response).forEach(event -> seen.add(id + ":" + event));
    }
    assertThat(response.getHeader().getRevision()).isEqualTo(revision);
    return seen;
  }

  @Test
  void eachWatchOfAStreamGetsItsOwnKeys() throws Exception {
    TestClient client = cluster.newMember();
    var stream = client.watch(WatchCreateRequest.newBuilder().setKey(Requests.bytes("a")));
    for (WatchCreateRequest.Builder request :
        List.of(
            watchPrefix("a").addFilters(WatchCreateRequest.FilterType.NODELETE),
            watchPrefix("ab")
                .setRangeEnd(Requests.bytes("c"))
                .addFilters(WatchCreateRequest.FilterType.NOPUT),
            watchPrefix("").setUnknownFields(Requests.field(7, 9)))) {
      assertThat(stream.send(create(request)).next().getCanceled()).isFalse();
    }
    stream.send(
        WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(9)));
    assertThat(stream.next().getCanceled()).isTrue();

    Stream.of("a", "ab", "b", "c").forEach(key -> client.put(key, "v"));
    long revision = client.deletePrefix("").getHeader().getRevision();

    assertThat(eventsUntilProgress(stream, revision))
        .containsExactlyInAnyOrder("0:a=v", "0:-a", "1:a=v", "1:ab=v", "2:-ab", "2:-b");
  }

  @Test
  void wrongWatchesAreRejectedAndTheStreamContinues() throws Exception {
    WatchCreateRequest.Builder withId = watchPrefix("a").setUnknownFields(Requests.field(7, 5));
    var stream = cluster.newMember().watch(withId);

    assertThat(stream.send(create(withId)).next().getCancelReason())
        .isEqualTo("mvcc: duplicate watch ID provided on the WatchStream");
    assertThat(
            stream
                .send(create(watchPrefix("b").setRangeEnd(Requests.bytes("a"))))
                .next()
                .getCancelReason())
        .isEqualTo("mvcc: watcher range is empty");
    assertThat(eventsUntilProgress(stream, 1)).isEmpty();
  }

  @Test
  void aStalledClientDelaysNoOtherClientAndMissesNoEvents() throws Exception {
    TestClient client = cluster.newMember();
    var stalled = client.watch(watchPrefix("k"));
    long revision = 0;
    // More than its queue, the dispatcher's recent changes and the connection's windows hold.
    for (int i = 0; i < 50; i++) {
      revision = client.put("k" + i, "v".repeat(1 << 20));
    }

    stalled.send(PROGRESS);
    for (int i = 0; i < 50; i++) {
      assertThat(stalled.next().getEventsList())
          .extracting(event -> event.getKv().getKey().toStringUtf8())
          .containsExactly("k" + i);
    }
    assertThat(stalled.next().getHeader().getRevision()).isEqualTo(revision);
    client.put("k", "synced again");
    assertThat(events(stalled.next())).containsExactly("k=synced again");
  }

  @Test
  void aWatchOfCompactedHistoryGetsTheCompactRevision() throws Exception {
    TestClient writer = cluster.newMember();
    long first = writer.put("k", "1");
    long second = writer.put("k", "2");
    cluster.store().maintenance().compact(first);
    TestClient reader = cluster.newMember();
    // Its dispatcher has begun when it answers this.
    assertThat(eventsUntilProgress(reader.watch(watchPrefix("x")), second)).isEmpty();

    WatchResponse refusal = reader.watch(watchPrefix("k").setStartRevision(first)).next();

    assertThat(refusal.getCanceled()).isTrue();
    assertThat(refusal.getCompactRevision()).isEqualTo(second);
    assertThat(reader.watch(watchPrefix("k").setStartRevision(1)).next().getCompactRevision())
        .isEqualTo(second);
    assertThat(events(reader.watch(watchPrefix("k").setStartRevision(second)).next()))
        .containsExactly("k=2");
  }

  @Test
  void aWatchMayBeginInTheFuture() throws Exception {
    TestClient client = cluster.newMember();
    var stream = client.watch(watchPrefix("k").setStartRevision(4));
    Stream.of("2", "3", "4").forEach(value -> client.put("k", value));
    assertThat(events(stream.next())).containsExactly("k=4");
  }

  @Test
  void aLargeRevisionComesInFragmentsOnRequest() throws Exception {
    TestClient client = cluster.newMember();
    IntStream.range(0, 3).forEach(i -> client.put("k" + i, "v".repeat(700 << 10)));
    var fragments =
        client.watch(watchPrefix("k").setPrevKv(true).setUnknownFields(Requests.field(8, 1)));
    var whole = client.watch(watchPrefix("k").setPrevKv(true));
    client.deletePrefix("k");

    assertThat(List.of(fragments.next(), fragments.next()))
        .extracting(response -> events(response) + " " + response.getUnknownFields().hasField(7))
        .containsExactly("[-k0, -k1] true", "[-k2] false");
    assertThat(events(whole.next())).hasSize(3);
  }

  @Test
  void anIdleWatchGetsProgressNotifications() throws Exception {
    cluster.progressInterval = Duration.ofMillis(20);
    TestClient client = cluster.newMember();
    var stream = client.watch(watchPrefix("k").setProgressNotify(true));
    long revision = client.put("other", "v");

    TestCluster.await(() -> stream.next().getHeader().getRevision() == revision);
  }

  @Test
  void clientsThatRequireALeaderAreSentAwayWithoutOne() throws Exception {
    AtomicBoolean cutOff = new AtomicBoolean();
    StorageBackend member =
        new ForwardingBackend(cluster.store()) {
          @Override
          public StorageHealth health() {
            return cutOff.get() ? StorageHealth.down("cut off") : super.health();
          }
        };
    TestClient patient = cluster.connect(cluster.startServer(member), TestCluster.ROOT);
    TestClient impatient = patient.with("hasleader", "true");
    var kept = patient.watch(watchPrefix("k"));
    var ended = impatient.watch(watchPrefix("k"));

    cutOff.set(true);

    Requests.assertRefused(EtcdError.NO_LEADER, () -> impatient.list("k"));
    Requests.assertRefused(EtcdError.NO_LEADER, ended::next);
    assertThat(eventsUntilProgress(kept, 1)).isEmpty();
  }
}
